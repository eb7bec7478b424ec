// The certificate that browsers see.
import { type ServerCertificateSummary as Summary } from '../api-types';
import { language, t } from '../i18n';
import { api } from '../state/api';
import { ask, Dialog } from '../ui/dialog';
import { Button, Facts, Head, Loaded, Note } from '../ui/parts';

const WARNING_MS = 30 * 24 * 3600 * 1000;

const Replace = ({ onSaved }: { onSaved: () => void }) => (
  <Dialog
    title={t('Certificate')}
    verb={t('Replace')}
    onSubmit={(values) => api('PUT', '/certificate', values).then(onSaved)}
  >
    <div>
      <label for="pem">{t('Key and certificates')}</label>
      <textarea
        id="pem"
        name="pem"
        rows={10}
        required
        spellcheck={false}
        autocomplete="off"
        aria-describedby="pem-help"
      />
      <p class="help" id="pem-help">
        {t('PEM text: an unencrypted PKCS #8 key, its certificate, then any issuers.')}
      </p>
    </div>
  </Dialog>
);

export const Certificate = () => (
  <Loaded from={() => api<Summary>('GET', '/certificate')}>
    {({ subject, issuer, expiresMs, fingerprint }, reload) => (
      <>
        <Head
          title={t('Certificate')}
          lead={t('Browsers see this certificate. Replacing it does not affect the nodes.')}
        >
          <Button onClick={() => ask(<Replace onSaved={reload} />)}>{t('Replace')}…</Button>
        </Head>
        <div class="stack">
          {expiresMs - Date.now() < WARNING_MS && (
            <Note tone="warn">{t('It expires within 30 days, or has expired. Replace it.')}</Note>
          )}
          <Facts
            rows={[
              [t('Issued to'), subject],
              [t('Issued by'), issuer],
              [t('Expires'), new Date(expiresMs).toLocaleDateString(language.value)],
              ['SHA-256', <code>{fingerprint}</code>],
            ]}
          />
        </div>
      </>
    )}
  </Loaded>
);
