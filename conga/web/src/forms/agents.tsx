// The choice of a fence agent, and the fields of a new device.
import { useState } from 'preact/hooks';
import { language, t } from '../i18n';
import { catalogue } from '../state/draft';
import { type Field } from '../types';
import { Button, Note } from '../ui/parts';
import { Entry } from './control';
import { hasLabel, helpOf, labelOf, usualFirst } from './labels';
import { type Option, Picker } from './picker';
import { agentForm, fieldAt } from './schema';

/**
 * Only an agent that labels.json lacks is asked for its description. Asking all would start some 80 Python programs, and
 * those for iDRAC, iLO 4 and IMM all call themselves "Fence agent for IPMI".
 */
function optionFor(value: string): Option {
  const kind = helpOf(value);
  if (hasLabel(value)) return { value, title: labelOf(value), description: t(kind), rare: kind === 'cuts nothing off' };
  const english = agentForm(value)?.help;
  return { value, title: (language.value === 'en' && english) || t('Other agent'), description: '', keywords: english };
}

export function AgentFailure({ agent }: { agent?: string }) {
  const failure = agentForm(agent)?.failure;
  return failure ? <Note tone="warn">{t('The parameters of {0} are not known: {1}', agent!, failure)}</Note> : null;
}

export function AgentPicker(choice: { value: string; onChange: (agent: string) => void }) {
  const options = usualFirst(catalogue.value!.fenceAgents).map(optionFor);
  return options.length ? (
    <>
      <Picker {...choice} name="agent" label={labelOf('fencedevice.agent')} options={options} />
      <AgentFailure agent={choice.value} />
    </>
  ) : (
    <>
      <Note tone="warn">{t('No fence agent is installed here. Install fence-agents, or enter the name of one.')}</Note>
      <Entry type="fencedevice" field={fieldAt('fencedevices/fencedevice', 'agent')} />
    </>
  );
}

/** The device's name and the usual ones of these fields; the others on request. */
export function DeviceFields({ fields }: { fields: Field[] }) {
  const [expanded, setExpanded] = useState(false);
  const shown = fields.filter((field) => expanded || field.traits.includes('usual'));
  return (
    <>
      <div class="fields">
        {[fieldAt('fencedevices/fencedevice', 'name'), ...shown].map((field) => (
          <Entry key={field.name} type="fencedevice" field={field} />
        ))}
      </div>
      {shown.length < fields.length && (
        <Button kind="inline" onClick={() => setExpanded(true)}>
          {t('More settings ({0})', fields.length - shown.length)}
        </Button>
      )}
    </>
  );
}
