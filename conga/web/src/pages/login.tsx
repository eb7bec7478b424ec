// Logging in, creating the first administrator, and entering the password again.
import { t } from '../i18n';
import { about, api, banner, isFile, loadSession, passwordWanted, session } from '../state/api';
import { go, pageName } from '../state/router';
import { Dialog, Input, NewPassword, SubmitForm } from '../ui/dialog';
import { Head } from '../ui/parts';

export function Login() {
  const setup = about.value.setup || pageName.value === 'setup';
  async function enter(values: object) {
    await api('POST', setup ? '/setup' : '/session', values);
    banner.value = undefined;
    about.value = { ...about.value, setup: false };
    if (pageName.value === 'setup') go('/');
    // After a group was made administrator, one of its members logs in.
    if (!('user' in values && String(values.user).startsWith('@'))) await loadSession();
  }
  const certificateFirst = about.value.methods?.[0] === 'CERTIFICATE';
  const byCertificate = about.value.certificate && !setup && (
    <SubmitForm verb={t('Log in with your certificate')} onSubmit={() => enter({ certificate: true })} />
  );
  if (isFile())
    return (
      <Head
        title={t('The editor is closed')}
        lead={t(
          'An address works only once. If system-config-cluster still runs, the last address in its terminal opens your draft again.',
        )}
      />
    );
  return (
    <>
      <Head title={setup ? t('Create an administrator') : t('Log in')} />
      {certificateFirst && byCertificate}
      <SubmitForm key={setup} verb={setup ? t('Create and log in') : t('Log in')} onSubmit={enter}>
        {setup && (
          <Input
            name="token"
            label={t('One-time password')}
            help={t('See /var/log/cluster/luci-setup.log, or run luci_admin init for a new one.')}
          />
        )}
        <Input
          name="user"
          label={t('User')}
          complete="username"
          help={setup ? t('Or @group, for all members of a system group.') : undefined}
        />
        {setup ? (
          <NewPassword label={t('Password')} optional />
        ) : (
          <Input name="password" label={t('Password')} secret complete="current-password" />
        )}
      </SubmitForm>
      {!about.value.setup && (
        <p class="gap-top">
          {setup ? <a href="/">{t('Log in')}</a> : <a href="/setup">{t('Use a one-time password')}</a>}
        </p>
      )}
      {!certificateFirst && <div class="gap-top">{byCertificate}</div>}
    </>
  );
}

export function PasswordAgain() {
  const answer = passwordWanted.value;
  const certificate = session.value?.method === 'CERTIFICATE';
  return answer ? (
    <Dialog
      title={certificate ? t('Confirm with your certificate') : t('Enter your password again')}
      verb={t('Continue')}
      onSubmit={(values) => api('POST', '/session/fresh', { ...values, certificate }).then(() => answer(true))}
      onClose={() => {
        answer(false);
        passwordWanted.value = undefined;
      }}
    >
      {!certificate && <Input name="password" label={t('Password')} secret complete="current-password" />}
    </Dialog>
  ) : null;
}
