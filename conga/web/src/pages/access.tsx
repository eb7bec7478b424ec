// Users and their roles, the audit log, and a user's own account.
import { useState } from 'preact/hooks';
import {
  type AccountListedToken as Token,
  type AccountListedUser as User,
  type AccountSecret,
  type AuditLogRecent,
  type LogLevel,
  type SessionListed,
} from '../api-types';
import { language, t } from '../i18n';
import { api, banner, session } from '../state/api';
import { type Attributes, type ClusterState } from '../types';
import { ask, Check, Choice, Dialog, Input, NewPassword } from '../ui/dialog';
import { Button, Facts, Filter, Head, Loaded, Note, Section, State, Table, Time, useOptional } from '../ui/parts';

const roleNames = (): Attributes => ({
  VIEWER: t('Viewer'),
  PLANNER: t('Planner'),
  SERVICE_OPERATOR: t('Service operator'),
  OPERATOR: t('Operator'),
  FENCE_OPERATOR: t('Fence operator'),
  CONFIGURATOR: t('Configurator'),
  CLUSTER_ADMIN: t('Cluster administrator'),
  CONSOLE_ADMIN: t('Console administrator'),
});
const roleRights = (): Attributes => ({
  VIEWER: t('Sees everything but logs, the output of programs, and passwords.'),
  PLANNER: t('Edits a draft, but cannot apply it.'),
  SERVICE_OPERATOR: t('Starts, stops and moves services.'),
  OPERATOR: t('Operates services and nodes, and reads logs.'),
  FENCE_OPERATOR: t('An operator who also fences nodes and ends standstills.'),
  CONFIGURATOR: t('Applies configurations, which amounts to root on the nodes.'),
  CLUSTER_ADMIN: t('Does everything with a cluster, as root on its nodes.'),
  CONSOLE_ADMIN: t('A cluster administrator who also manages the users.'),
});

const RoleHelp = () => (
  <div class="help">
    <Facts rows={Object.entries(roleRights()).map(([role, rights]) => [roleNames()[role], rights])} />
  </div>
);

const scopeName = (scope: string) => (scope === '*' ? t('All clusters') : scope);

const Roles = ({ roles }: { roles: Attributes }) => (
  <>
    {Object.entries(roles).map(([scope, role]) => (
      <p>
        {scopeName(scope)}: {roleNames()[role]}
      </p>
    ))}
  </>
);

function UserDialog({ user, clusters, onSaved }: { user?: User; clusters: ClusterState[]; onSaved: () => void }) {
  const scopes = [...new Set(['*', ...clusters.map((cluster) => cluster.name), ...Object.keys(user?.roles ?? {})])];
  function save({ name = user!.name, password, system, ...chosen }: Attributes) {
    const roles = Object.fromEntries(
      scopes.map((scope) => [scope, chosen['role ' + scope]]).filter(([, role]) => role),
    );
    return api('PUT', '/users/' + encodeURIComponent(name), {
      password,
      system: !!system || name.startsWith('@'),
      roles,
      create: !user,
    }).then(onSaved);
  }
  return (
    <Dialog title={user?.name ?? t('Add user')} verb={t('Save')} onSubmit={save}>
      {!user && <Input name="name" label={t('Name')} help={t('Or @group, for all members of a system group.')} />}
      <Check name="system" label={t('System account of this machine')} on={user?.system} />
      <NewPassword label={t('New password')} optional />
      {scopes.map((scope) => (
        <Choice
          name={'role ' + scope}
          label={scopeName(scope)}
          initial={user?.roles[scope]}
          options={[['', t('none')], ...Object.entries(roleNames())]}
        />
      ))}
      <RoleHelp />
    </Dialog>
  );
}

export const Users = () => (
  <Loaded from={() => Promise.all([api<User[]>('GET', '/users'), api<ClusterState[]>('GET', '/clusters')])}>
    {([users, clusters], reload) => (
      <>
        <Head title={t('Users')}>
          <Button kind="primary" onClick={() => ask(<UserDialog clusters={clusters} onSaved={reload} />)}>
            {t('Add user')}…
          </Button>
        </Head>
        <Table
          heads={[t('Name'), t('Type'), t('Roles'), t('Action')]}
          items={users}
          row={(user) => [
            user.name,
            user.name.startsWith('@') ? t('system group') : user.system ? t('system') : t('local'),
            <Roles roles={user.roles} />,
            <div class="actions">
              <Button onClick={() => ask(<UserDialog user={user} clusters={clusters} onSaved={reload} />)}>
                {t('Change…')}
              </Button>
              <Button
                onClick={() =>
                  ask(
                    <Dialog
                      title={t('Remove {0}', user.name)}
                      verb={t('Remove')}
                      danger
                      onSubmit={() => api('DELETE', '/users/' + encodeURIComponent(user.name)).then(reload)}
                    />,
                  )
                }
              >
                {t('Remove…')}
              </Button>
            </div>,
          ]}
        />
      </>
    )}
  </Loaded>
);

async function askForLogLevel() {
  const { debug } = await api<LogLevel>('GET', '/log-level');
  ask(
    <Dialog
      title={t('Log level')}
      verb={t('Save')}
      onSubmit={(values) => api('PUT', '/log-level', { debug: !!values.debug })}
    >
      <Check name="debug" label={t('Write every request to luci.log, until luci restarts')} on={debug} />
    </Dialog>,
  );
}

const AUDIT_TONES: Attributes = { allowed: 'ok', succeeded: 'ok', accepted: 'off', previewed: 'off' };

export function Audit() {
  const [filter, setFilter] = useState('');
  return (
    <Loaded from={() => api<AuditLogRecent>('GET', '/audit')}>
      {({ entries, intact }) => (
        <>
          <Head
            title={t('Audit')}
            state={intact ? 'verified' : undefined}
            lead={t('The latest changes and refused attempts.')}
          >
            <Filter onInput={setFilter} />
            <Button onClick={askForLogLevel}>{t('Log level')}…</Button>
            <a class="button" href="/api/v1/audit/csv" download>
              {t('Export {0}', 'CSV')}
            </a>
            <a class="button" href="/api/v1/audit/jsonl" download>
              {t('Export {0}', 'JSON')}
            </a>
          </Head>
          {!intact && <Note tone="error">{t('Entries were changed or lost. Compare them with syslog.')}</Note>}
          <Table
            heads={[t('Time'), t('User'), t('Address'), t('Action'), t('Result')]}
            items={entries.filter((one) => Object.values(one).join(' ').toLowerCase().includes(filter))}
            row={(one) => [
              <Time ms={Date.parse(one.at)} />,
              <>
                {one.user} <span class="muted">{one.method && `(${t(one.method)})`}</span>
              </>,
              one.address,
              <>
                <code title={one.request}>{one.action.replace('/api/v1', '')}</code> {one.detail}
              </>,
              <State word={one.result} tone={AUDIT_TONES[one.result] ?? 'warn'} />,
            ]}
          />
        </>
      )}
    </Loaded>
  );
}

function TokenDialog({ onCreated }: { onCreated: () => void }) {
  const clusters = useOptional(() => api<ClusterState[]>('GET', '/clusters'), 0) ?? [];
  async function create({ name, days, role, cluster, sources }: Attributes) {
    const { token } = await api<AccountSecret>('POST', '/tokens', {
      name,
      days: Number(days),
      sources: sources.split(/[\s,]+/).filter(Boolean),
      roles: { [cluster]: role },
    });
    onCreated();
    ask(
      <Dialog title={name}>
        <p>{t('Copy the token now. It is not shown again.')}</p>
        <pre>{token}</pre>
      </Dialog>,
    );
  }
  return (
    <Dialog title={t('Add token')} verb={t('Add')} onSubmit={create}>
      <Input name="name" label={t('Name')} />
      <Input name="days" label={t('Valid for days')} initial="90" />
      <Choice name="role" label={t('Roles')} options={Object.entries(roleNames())} />
      <Choice
        name="cluster"
        label={t('Cluster')}
        options={['*', ...clusters.map((one) => one.name)].map((name) => [name, scopeName(name)])}
      />
      <Input
        name="sources"
        label={t('Addresses')}
        optional
        help={t('Only from these addresses or networks, such as 10.0.0.0/24.')}
      />
    </Dialog>
  );
}

async function changePassword(values: Attributes) {
  await api('PUT', '/password', values);
  banner.value = { tone: 'ok', text: t('Your password is changed, and your other sessions have ended.') };
}

export function Account() {
  const password = (
    <Dialog title={t('Change password')} verb={t('Save')} onSubmit={changePassword}>
      <NewPassword label={t('New password')} />
    </Dialog>
  );
  const revoke = (path: string, reload: () => void) => (
    <Button onClick={() => api('DELETE', path).then(reload)}>{t('Revoke')}</Button>
  );
  return (
    <>
      <Head title={session.value!.user}>
        {!session.value!.system && <Button onClick={() => ask(password)}>{t('Change password')}…</Button>}
      </Head>
      <div class="stack">
        <Loaded from={() => api<SessionListed[]>('GET', '/session/list')}>
          {(all, reload) => (
            <Section title={t('Sessions')}>
              <Table
                heads={[t('Time'), t('Address'), t('Action')]}
                items={all}
                row={(one) => [<Time ms={one.beganMs} />, one.address, revoke('/session/list/' + one.id, reload)]}
              />
            </Section>
          )}
        </Loaded>
        <Loaded from={() => api<Token[]>('GET', '/tokens')}>
          {(all, reload) => (
            <Section
              title={t('API tokens')}
              action={<Button onClick={() => ask(<TokenDialog onCreated={reload} />)}>{t('Add token')}…</Button>}
            >
              <Table
                heads={[t('Name'), t('Roles'), t('Addresses'), t('Last used'), t('Expires'), t('Action')]}
                items={all}
                row={(one) => [
                  one.name,
                  <Roles roles={one.roles} />,
                  one.sources.join(', '),
                  <>
                    <Time ms={one.usedMs} /> {one.usedFrom}
                  </>,
                  new Date(one.expiresMs).toLocaleDateString(language.value),
                  revoke('/tokens/' + one.id, reload),
                ]}
              />
            </Section>
          )}
        </Loaded>
      </div>
    </>
  );
}
