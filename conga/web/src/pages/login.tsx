// Logging in, creating the first administrator, and entering the password again.
import { t } from '../i18n';
import { about, api, isFile, loadSession, passwordWanted } from '../state/api';
import { go, pageName } from '../state/router';
import { type Attributes } from '../types';
import { Dialog, Input, SubmitForm } from '../ui/dialog';
import { Head } from '../ui/parts';

export function Login() {
  const setup = about.value.setup || pageName.value === 'setup';
  async function enter(values: Attributes) {
    await api('POST', setup ? '/setup' : '/session', values);
    await loadSession();
    about.value = { ...about.value, setup: false };
    if (pageName.value === 'setup') go('/');
  }
  if (isFile())
    return (
      <Head
        title={t('The editor is closed')}
        lead={t('Its address works only once. Start system-config-cluster again.')}
      />
    );
  return (
    <>
      <Head title={setup ? t('Create an administrator') : t('Log in')} />
      <SubmitForm verb={setup ? t('Create and log in') : t('Log in')} onSubmit={enter}>
        {setup && (
          <Input
            name="token"
            label={t('One-time password')}
            help={t('Run luci_admin init on this machine to get one.')}
          />
        )}
        <Input name="user" label={t('User')} complete="username" />
        <Input
          name="password"
          label={t('Password')}
          secret
          optional={setup}
          complete={setup ? 'new-password' : 'current-password'}
          help={setup ? t('At least 10 characters. Leave it empty for a system account.') : undefined}
        />
      </SubmitForm>
    </>
  );
}

export function PasswordAgain() {
  const answer = passwordWanted.value;
  return answer ? (
    <Dialog
      title={t('Enter your password again')}
      verb={t('Continue')}
      onSubmit={(values) => api('POST', '/session/fresh', values).then(() => answer(true))}
      onClose={() => {
        answer(false);
        passwordWanted.value = undefined;
      }}
    >
      <Input name="password" label={t('Password')} secret complete="current-password" />
    </Dialog>
  ) : null;
}
