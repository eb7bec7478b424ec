// The pages and sections whose script is loaded when they are first shown.
import { type FunctionComponent } from 'preact';
import { Loaded, useOptional } from '../ui/parts';

const load = () => import('./on-demand');

type Name = keyof Awaited<ReturnType<typeof load>>;

export const onDemand = (name: Name) => () => (
  <Loaded from={load}>
    {(all) => {
      const View = all[name] as FunctionComponent;
      return <View />;
    }}
  </Loaded>
);

/** A section that its page can do without. */
export function Later({ part, name = '' }: { part: Name; name?: string }) {
  const View = useOptional(load, part)?.[part] as FunctionComponent<{ name: string }> | undefined;
  return View ? <View name={name} /> : null;
}
