// The frame around every page: top bar, navigation, alarm band and messages.
import { type ComponentChildren } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { ClusterPage, type Page } from './cluster-page';
import { formatTime, language, setLanguage, t, toggleTheme } from './i18n';
import { isAlarm } from './model/health';
import { Clusters, ClusterWizard } from './pages/clusters';
import { Domains } from './pages/domains';
import { describeTask } from './pages/events';
import { Fencing } from './pages/fencing';
import { onDemand } from './pages/later';
import { Login, PasswordAgain } from './pages/login';
import { Nodes } from './pages/nodes';
import { Overview } from './pages/overview';
import { problems } from './pages/problems';
import { RunningNodes, RunningServices } from './pages/running';
import { SearchButton } from './pages/search';
import { Services } from './pages/services';
import { LogInAgain, SessionWarning } from './pages/session-end';
import { offersStart } from './pages/start-offer';
import { about, api, banner, interruption, isFile, may, session } from './state/api';
import { draft, ownRefusedText, pendingEdits } from './state/draft';
import { heardAt, isStale, live } from './state/live';
import { clusterName, link, pageName } from './state/router';
import { ask, Dialog, openDialog } from './ui/dialog';
import { Button, Icon, Note, type Parent, State } from './ui/parts';

const page = (path: string, label: string, icon: string, View: Page['View'], needs?: Page['needs']): Page => ({
  path,
  label,
  icon,
  View,
  needs,
});

/** Made once, because a new component would lose the page's state. */
const ON_DEMAND = {
  Account: onDemand('Account'),
  Activity: onDemand('Activity'),
  Audit: onDemand('Audit'),
  Certificate: onDemand('Certificate'),
  Drills: onDemand('Drills'),
  Logs: onDemand('Logs'),
  Management: onDemand('Management'),
  Margins: onDemand('Margins'),
  Quorum: onDemand('Quorum'),
  Resources: onDemand('Resources'),
  Review: onDemand('Review'),
  Settings: onDemand('Settings'),
  Source: onDemand('Source'),
  Start: onDemand('Start'),
  Topology: onDemand('Topology'),
  Users: onDemand('Users'),
  Versions: onDemand('Versions'),
};

function navigation(): Page[][] {
  if (!clusterName.value) {
    return [
      [page('', t('Clusters'), 'topology', Clusters), page('account', t('Account'), 'settings', ON_DEMAND.Account)],
      may('ADMIN')
        ? [
            page('users', t('Users'), 'access', ON_DEMAND.Users),
            page('audit', t('Audit'), 'history', ON_DEMAND.Audit),
            page('certificate', t('Certificate'), 'file', ON_DEMAND.Certificate),
          ]
        : [],
    ];
  }
  const groups = [
    [
      page('', t('Overview'), 'overview', Overview),
      page('topology', t('Topology'), 'topology', ON_DEMAND.Topology),
      page('activity', t('Activity'), 'activity', ON_DEMAND.Activity),
      page('drills', t('Drills'), 'drill', ON_DEMAND.Drills),
      page('margins', t('Margins'), 'margin', ON_DEMAND.Margins),
      page('logs', t('Logs'), 'search', ON_DEMAND.Logs),
    ],
    [
      ...(offersStart() ? [page('start', t('Get started'), 'ok', ON_DEMAND.Start, 'tree')] : []),
      { ...page('nodes', t('Nodes'), 'node', Nodes, 'tree'), StateOnly: RunningNodes },
      { ...page('services', t('Services'), 'service', Services, 'tree'), StateOnly: RunningServices },
      page('resources', t('Resources'), 'resource', ON_DEMAND.Resources, 'tree'),
      page('fencing', t('Fencing'), 'fence', Fencing, 'tree'),
      page('domains', t('Domains'), 'domain', Domains, 'tree'),
      page('quorum', t('Quorum'), 'quorum', ON_DEMAND.Quorum, 'tree'),
      page('settings', t('Settings'), 'settings', ON_DEMAND.Settings, 'tree'),
    ],
    [
      page('source', 'XML', 'file', ON_DEMAND.Source, 'text'),
      page('review', t('Review'), 'whatif', ON_DEMAND.Review, 'text'),
      page('history', t('History'), 'history', ON_DEMAND.Versions),
    ],
  ].map((group) => group.filter((one) => one.needs || !isFile()));
  return session.value?.member
    ? [[page('', t('Management'), 'overview', ON_DEMAND.Management, 'text')], ...groups]
    : groups;
}

export function App() {
  const [menu, setMenu] = useState(false);
  const groups = navigation().filter((group) => group.length);
  const current = groups.flat().find((one) => one.path === pageName.value) ?? groups[0][0];
  const alarm = problems.value.find(isAlarm);
  const title = [alarm ? '✕ ' + alarm.title : session.value && current.label, live.value?.name, 'Quorate']
    .filter(Boolean)
    .join(' - ');
  useEffect(() => void (document.title = title), [title]);
  if (!session.value) {
    return (
      <div class="alone">
        <Bar />
        <main class="door">
          <Login />
        </main>
        {!isFile() && (
          <footer>
            {t('Certificate')} <code>SHA-256 {about.value.fingerprint}</code>
          </footer>
        )}
      </div>
    );
  }
  const View = /^(new|import)$/.test(pageName.value) ? ClusterWizard : current.View;
  return (
    <div class="app">
      <Bar
        search={
          clusterName.value && (
            <SearchButton pages={groups.flat().map((one) => ({ name: one.label, kind: '', page: [one.path] }))} />
          )
        }
        band={
          alarm &&
          current.path && (
            <div class="band">
              <a href={link()}>
                <Icon name="error" />
                {alarm.title}
              </a>
            </div>
          )
        }
      >
        <button class="narrow" aria-expanded={menu} onClick={() => setMenu(!menu)}>
          {t('Menu')}
        </button>
      </Bar>
      <nav class={menu ? 'nav open' : 'nav'} onClick={() => setMenu(false)}>
        {groups.map((group) => (
          <ul>
            {group.map((one) => (
              <li>
                <a
                  href={clusterName.value ? link(one.path) : '/' + one.path}
                  aria-current={one === current ? 'page' : undefined}
                >
                  <Icon name={one.icon} />
                  {one.label}
                </a>
              </li>
            ))}
          </ul>
        ))}
      </nav>
      <main id="main" tabIndex={-1} class={isStale.value ? 'stale' : undefined} aria-busy={pendingEdits.value > 0}>
        {clusterName.value ? <ClusterPage key={clusterName.value} current={current} /> : <View />}
        <Messages />
      </main>
      {openDialog.value}
      <PasswordAgain />
      {interruption.value && <LogInAgain />}
    </div>
  );
}

async function logOut() {
  await api('DELETE', '/session');
  interruption.value?.end(false);
  session.value = banner.value = undefined;
}

function Bar({ band, search, children }: Parent & { band?: ComponentChildren; search?: ComponentChildren }) {
  const quorum = live.value?.status.quorum;
  const changed = !!draft.value?.difference.length;
  const quit = (
    <Dialog title={t('Discard the draft')} verb={t('Quit')} danger onSubmit={logOut}>
      <p>{t('All its changes are lost.')}</p>
    </Dialog>
  );
  return (
    <header>
      {session.value && (
        <a class="skip" href="#main">
          {t('Skip to the content')}
        </a>
      )}
      <div class="bar">
        {children}
        <a class="mark" href={isFile() ? link() : '/'} aria-label="Quorate">
          <svg aria-hidden="true">
            <use href="#i-mark" />
          </svg>
          <span>Quorate</span>
        </a>
        <b>{session.value?.file ?? live.value?.name}</b>
        {quorum && (
          <span class="wide">
            <State
              word={
                isStale.value || !quorum.epoch || problems.value[0]?.kind === 'minority'
                  ? 'unknown'
                  : quorum.quorate
                    ? 'quorate'
                    : 'inquorate'
              }
            />
          </span>
        )}
        <span class="push" />
        {changed && (
          <a class="button primary" href={link('review')}>
            {t('Review draft')}
          </a>
        )}
        {search}
        <Button kind="plain" onClick={() => setLanguage(language.value === 'zh' ? 'en' : 'zh')}>
          {language.value === 'zh' ? 'English' : '中文'}
        </Button>
        <Button kind="plain" label={t('Light or dark')} onClick={toggleTheme}>
          <Icon name="theme" />
        </Button>
        {session.value && !isFile() && (
          <a class="button plain wide" href="/account">
            {session.value.user}
          </a>
        )}
        {session.value && (
          <Button kind="plain" onClick={() => (isFile() && changed ? ask(quit) : logOut())}>
            {isFile() ? t('Quit') : t('Log out')}
          </Button>
        )}
      </div>
      {band}
    </header>
  );
}

/** Below the page, so that nothing jumps when a message arrives. */
function Messages() {
  const [dismissedMs, setDismissedMs] = useState(Date.now());
  const tasks = live.value?.tasks.map(({ task }) => task) ?? [];
  const running = tasks.filter((task) => task.state === 'running').map((task) => `${describeTask(task)} (${task.by})`);
  // The tasks of others are under Activity. A later task of this user has taken the place of a failed one.
  const failed = tasks
    .filter((task) => task.by === session.value!.user)
    .filter(
      (task, at, own) =>
        task.state === 'failed' &&
        task.atMs > dismissedMs &&
        !own.slice(0, at).some((later) => later.state === 'succeeded' && describeTask(later) === describeTask(task)),
    );
  const dismiss = (action: () => unknown) => <Button onClick={action}>{t('Dismiss')}</Button>;
  return (
    <div class="messages" aria-live="polite">
      {isStale.value && (
        <Note tone="unknown">
          {t('The console has not answered since {0}. This page may be out of date.', formatTime(heardAt.value))}
        </Note>
      )}
      <SessionWarning />
      {running.length > 0 && <Note tone="busy">{running.join(' · ')}</Note>}
      {ownRefusedText() !== undefined && pageName.value !== 'source' && (
        <Note tone="warn">
          {t('Text that you typed is not in the draft.')} <a href={link('source')}>{t('Edit the text')}</a>
        </Note>
      )}
      {failed.map((task) => (
        <Note tone="error" action={dismiss(() => setDismissedMs(task.atMs))}>
          <b>{describeTask(task)}</b>
          <pre>{task.output}</pre>
        </Note>
      ))}
      {banner.value && (
        <Note tone={banner.value.tone} action={dismiss(() => (banner.value = undefined))}>
          {banner.value.text}
        </Note>
      )}
    </div>
  );
}
