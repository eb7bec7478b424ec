// The classic command for each action of the console.
import { type Attributes } from '../types';

const CLUSVCADM: Attributes = {
  enable: '-e',
  disable: '-d',
  stop: '-s',
  restart: '-R',
  relocate: '-r',
  migrate: '-M',
  freeze: '-Z',
  unfreeze: '-U',
  convalesce: '-c',
};

const quoted = (word: string) => (/^[\w.:@-]+$/.test(word) ? word : "'" + word.replaceAll("'", "'\\''") + "'");

export function commandOf(action: string, subject: string, target?: string) {
  const name = quoted(subject);
  const where = target ? ' -m ' + quoted(target) : action === 'enable' ? ' -F' : '';
  const others: Attributes = {
    lock: 'clusvcadm -l',
    unlock: 'clusvcadm -u',
    'maintenance-on': `ccs_tool maintenance ${name} on`,
    'maintenance-off': `ccs_tool maintenance ${name} off`,
    join: `ccs -h ${name} --start --noenable`,
    leave: `ccs -h ${name} --stop --nodisable`,
    'boot-on': `ssh ${name} systemctl enable quorate.target`,
    'boot-off': `ssh ${name} systemctl disable quorate.target`,
    'daemon-start': `ssh ${quoted(target ?? '')} /etc/init.d/${name} start`,
    'daemon-stop': `ssh ${quoted(target ?? '')} /etc/init.d/${name} stop`,
    reboot: `ssh ${name} reboot`,
    fence: `fence_node ${name}`,
    'confirm-stopped': `clusvcadm -d ${name} --stopped`,
    'confirm-off': `fence_ack_manual ${name}`,
  };
  return others[action] ?? `clusvcadm ${CLUSVCADM[action]} ${name}${where}`;
}
