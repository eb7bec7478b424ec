// The console's actions as lines for a shell.
import { type Attributes } from '../types';

const quoted = (word: string) => (/^[\w.:@-]+$/.test(word) ? word : "'" + word.replaceAll("'", "'\\''") + "'");

export const lineOf = (words: string[]) => ['quorate', ...words].map(quoted).join(' ');

export function commandOf(action: string, subject: string, target?: string) {
  const name = quoted(subject);
  const lines: Attributes = {
    lock: 'clusvcadm -l',
    'boot-on': `ssh ${name} systemctl enable quorate.target`,
    'boot-off': `ssh ${name} systemctl disable quorate.target`,
    'daemon-start': `ssh ${quoted(target ?? '')} /etc/init.d/${name} start`,
    'daemon-stop': `ssh ${quoted(target ?? '')} /etc/init.d/${name} stop`,
    reboot: `ssh ${name} reboot`,
    'confirm-stopped': `quorate service stop ${name} --stopped --yes`,
    'confirm-off': `quorate fence confirm ${name} --yes`,
  };
  return lines[action];
}
