// The ways to the start page, which is loaded only when it is opened.
import { t } from '../i18n';
import { nodesOf, servicesOf } from '../model/tree';
import { may } from '../state/api';
import { activeRoot, draftRoot, loadDraft } from '../state/draft';
import { go, link, pageName } from '../state/router';
import { Note } from '../ui/parts';

const lacksService = () => may('EDIT') && !!activeRoot() && !servicesOf(activeRoot()).length;

export const offersStart = () => lacksService() || pageName.value === 'start';

export async function startIfEmpty() {
  await loadDraft();
  if (draftRoot() && !nodesOf(draftRoot()).length) go(link('start'), true);
}

export const StartNote = () =>
  lacksService() ? (
    <Note
      tone="off"
      action={
        <a class="button primary" href={link('start')}>
          {t('Get started')}
        </a>
      }
    >
      {t('This cluster has no service yet.')}
    </Note>
  ) : null;
