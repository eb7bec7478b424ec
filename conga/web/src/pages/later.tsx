// The pages and sections whose script is loaded when they are first shown.
import { type ComponentProps, type FunctionComponent } from 'preact';
import { Loaded, useOptional } from '../ui/parts';

const load = () => import('./on-demand');

type Parts = Awaited<ReturnType<typeof load>>;
type Name = keyof Parts;

export const onDemand = (name: Name) => () => (
  <Loaded from={load}>
    {(all) => {
      const View = all[name] as FunctionComponent;
      return <View />;
    }}
  </Loaded>
);

/** A section that its page can do without. */
export function Later<N extends Name>({ part, ...props }: { part: N } & ComponentProps<Parts[N]>) {
  const View = useOptional(load, part)?.[part] as FunctionComponent | undefined;
  return View ? <View {...props} /> : null;
}
