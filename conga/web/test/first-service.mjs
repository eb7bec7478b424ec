// luci and two bare machines: from nothing to a running service by the start page, in Chinese, with a wrong password.
import assert from 'node:assert/strict';
import { inspect, page, request, scenario } from './browser.mjs';
import { answer, dialog, fill, heading, open, press, row, see } from './controls.mjs';
import { enrolAll, PASSWORD, sh } from './console.mjs';
import { watchForEnglish } from './english.mjs';

const english = await watchForEnglish();

async function createsAPair() {
  await page.goto('https://192.168.100.21:8084/');
  const token = (await sh(1, 'cat /var/log/cluster/luci-setup.log')).trim().split(' ').at(-1);
  await fill({ 'One-time password': token, User: 'ann', Password: PASSWORD, repeated: PASSWORD });
  await press('Create and log in');
  await press('Create a cluster');
  await enrolAll(1, 2);
  await fill({ 'Cluster name': 'pair' });
  await press('Create and start');
  await see('Nodes in the cluster: 2 of 2');
  await heading('amcluster1 cannot be fenced');
  await page.locator('.messages .busy').waitFor({ state: 'detached' });
  await see('This cluster has no service yet.');
  await inspect('start-luci-offer');
}

async function followsTheStartPage() {
  await open('Overview', 'Get started');
  await press('中文');
  await fill({
    设备类型: 'fence_bladecenter',
    管理地址: '192.168.110.47',
    设备名称: 'AMM',
    用户名: 'USERID',
    密码: 'mistyped',
  });
  await fill({ 'amcluster1 的槽位或端口': '1', 'amcluster2 的槽位或端口': '2' });
  await press('下一步：服务');
  await press('测试连接');
  await row(/amcluster2 未知/);
  await press('关闭');
  await fill({
    服务名称: 'web',
    '浮动 IP 地址': '192.168.100.18',
    '启动脚本或 systemd 单元': '/etc/init.d/worker-web',
  });
  await press('下一步：审阅');
  await see('隔离设备 AMM 最近一次测试失败');
  await inspect('start-luci-zh-review');
  await press('应用');
  await see('版本 2 已应用。');
  await press('知道了');
  await press('English');
  await open('Overview');
  await see('Services running: 1 of 1');
  assert.match(await request('owners'), /^\[am[12]\]$/);
}

async function warnsOfTheCheckByFencedUntilTheDraftChangesTheDevice() {
  await open('Settings');
  await fill({ Alias: 'other' });
  await open('Review');
  await see(/Fence device AMM could not fence/, page.locator('.rows > .note'));
  await inspect('start-luci-check');
  await page.getByRole('link', { name: 'Check the device' }).click();
  await fill({ Password: 'PASSW0RD' });
  await open('Review');
  await see('Applied on');
  assert.doesNotMatch(await page.getByRole('main').innerText(), /could not fence/);
}

async function showsTheRecordAndTheMarginsInChinese() {
  page.setDefaultTimeout(30_000);
  await press('中文');
  await open('动态');
  await page.getByRole('link', { name: /^cluster.conf 版本 2 已生效.*ann/ }).click();
  await see(/web 已在 amcluster\d 上运行/, page.locator('.events'));
  await open('余量');
  await page.getByRole('heading', { name: /^资源代理：web script:worker-web start/ }).waitFor();
  await inspect('margins-zh');
}

/** The draft has the right password. The service must stay for five minutes, so only the abort can end the drill. */
async function startsAndAbortsADrillInChinese() {
  const before = await request('owners');
  await open('审阅');
  await press('应用');
  await see('版本 3 已应用。');
  await press('知道了');
  await open('概览');
  await heading('一切正常');
  await open('概览', '前往演练');
  await press('查看计划… 服务演练');
  await fill({ hold: '300s' }, dialog);
  await see(/^在 amcluster\d 上运行 web$/, dialog);
  await answer({}, '开始演练');
  await see(/^第 1 步，共 2 步/);
  await row(/^web [\d.]+ (毫)?秒 amcluster\d → amcluster\d$/);
  await press('中止…');
  await answer({}, '中止');
  await see('已中止', page.locator('.title'));
  await row(/^2\. 将 web 迁回 amcluster\d 通过/);
  assert.equal(await request('owners'), before);
  await inspect('drill-zh', true);
}

const sawNoEnglish = () => assert.deepEqual([...english], []);

await scenario(
  createsAPair,
  followsTheStartPage,
  warnsOfTheCheckByFencedUntilTheDraftChangesTheDevice,
  showsTheRecordAndTheMarginsInChinese,
  startsAndAbortsADrillInChinese,
  sawNoEnglish,
);
