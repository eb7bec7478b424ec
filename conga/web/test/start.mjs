// system-config-cluster in Chinese: the demo's AMHA configuration from nothing, by the start page.
import assert from 'node:assert/strict';
import { inspect, page, request, scenario } from './browser.mjs';
import { answer, dialog, fill, heading, open, press, row, see, settled } from './controls.mjs';
import { watchForEnglish } from './english.mjs';

const MOST_CLICKS = 25;
const english = await watchForEnglish();
const field = (label) => page.getByLabel(label, { exact: true });

/** As someone who never uses Tab or Enter: a field that lacks the focus takes a click. */
async function type(values) {
  for (const [label, text] of Object.entries(values)) {
    if (!(await field(label).evaluate((input) => input === document.activeElement))) await field(label).click();
    await page.keyboard.insertText(text);
  }
}

async function opensOnTheStartPage() {
  await page.addInitScript(() => {
    localStorage.language = 'zh';
    window.clicks = 0;
    addEventListener('pointerdown', () => window.clicks++, true);
  });
  await page.goto(await request('address'));
  await heading('配置向导');
}

async function namesTheClusterAndItsNodes() {
  await type({
    集群名称: 'AMHA',
    '节点 1': 'amcluster1',
    '节点 2': 'amcluster2',
    组播地址: '225.0.0.1',
    心跳网卡: 'bond0',
  });
  await inspect('start-zh-cluster', true);
  await press('下一步：隔离');
}

async function findsTheFenceDeviceByItsDescription() {
  await see('阿里云');
  await inspect('start-zh-agents', true);
  await type({ 搜索: 'IBM Blade Center' });
  await page.getByText('fence_bladecenter').click();
  await field('管理地址').waitFor();
  const device = { 设备名称: 'AMM', 管理地址: '192.168.110.47', 用户名: 'USERID', 密码: 'PASSW0RD' };
  assert.deepEqual((await page.locator('.fields label').allInnerTexts()).slice(0, 4), Object.keys(device));
  await type({
    ...device,
    'amcluster1 的槽位或端口': '1',
    'amcluster2 的槽位或端口': '2',
    故障后延时: '0',
    启动后延时: '3',
  });
  await inspect('start-zh-fencing', true);
  await press('下一步：服务');
}

async function addsTheService() {
  await type({ 服务名称: 'AMHA', '浮动 IP 地址': '192.168.100.18', '启动脚本或 systemd 单元': '/etc/init.d/tomcat' });
  await field('只在指定节点上运行（故障转移域）').click();
  await inspect('start-zh-service', true);
  await press('下一步：审阅');
  await heading('审阅');
}

/** The alias has no effect, so the start page does not ask for it. */
async function setsTheAliasAndSaves() {
  await open('设置');
  await type({ 别名: 'AMHA' });
  await open('审阅');
  await see('集群别名是 RHEL 4 和 5 工具的写法');
  await inspect('start-zh-review');
  await press('保存');
  await see('版本 2 已保存。');
  const clicks = await page.evaluate('clicks');
  console.log(`${clicks} clicks, those into fields included`);
  assert.ok(clicks <= MOST_CLICKS);
  await press('知道了');
}

async function showsEveryFormInChinese() {
  for (const [name, item] of [
    ['节点', 'amcluster1'],
    ['故障转移域', 'AMHA'],
    ['资源', 'tomcat'],
    ['仲裁'],
    ['服务', 'AMHA'],
  ])
    await open(name, item);
  await inspect('form-zh-service', true);
  await press('为 tomcat 添加子资源…');
  await inspect('form-zh-types');
  for (const type of await dialog.getByRole('radio').all()) await type.check();
  await press('取消');
}

async function warnsOfAFailedFenceTest() {
  await open('隔离', 'AMM');
  await fill({ 用户名: 'nobody' });
  await press('测试连接');
  await row(/amcluster2 未知.*无法连接或登录/);
  await press('关闭');
  await inspect('form-zh-device');
  await open('审阅');
  await see('隔离设备 AMM 最近一次测试失败');
  await inspect('form-zh-warning');
  await open('隔离', 'AMM');
  await fill({ 用户名: 'another' });
  await open('隔离');
  await row(/AMM.*未测试/);
}

async function keepsWhatIsBelowARemovedResource() {
  await open('资源', '192.168.100.18');
  await press('移除…');
  await see('启动脚本 tomcat (AMHA)', dialog);
  await inspect('form-zh-remove');
  await answer({}, '移除');
  await open('服务', 'AMHA');
  await see('启动第 1 · 停止第 1', page.locator('.branch', { hasText: 'tomcat' }));
}

/** The sentence that it plants shows that the watch works. */
async function sawNoEnglish() {
  await settled();
  await page.getByRole('main').evaluate((main) => main.append('a planted sentence'));
  await press('退出');
  await answer({}, '退出');
  await heading('编辑器已关闭');
  assert.deepEqual([...new Set([...english].map((text) => text.replaceAll('|', '')))], ['a planted sentence']);
}

await scenario(
  opensOnTheStartPage,
  namesTheClusterAndItsNodes,
  findsTheFenceDeviceByItsDescription,
  addsTheService,
  setsTheAliasAndSaves,
  showsEveryFormInChinese,
  warnsOfAFailedFenceTest,
  keepsWhatIsBelowARemovedResource,
  sawNoEnglish,
);
