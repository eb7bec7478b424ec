// The ricci agents of a simulated cluster of 16 nodes with 100 services each, for a real luci to connect to.
import { execSync } from 'node:child_process';
import { createHash, X509Certificate } from 'node:crypto';
import { EventEmitter, once } from 'node:events';
import { createSecureServer } from 'node:http2';

const names = Array.from({ length: 16 }, (_, i) => `node${i}`);
const NEW_KEY = 'openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout - -subj /CN=';

/** A key and its certificate, in PEM. */
export const newIdentity = (name) => execSync(NEW_KEY + name, { stdio: 'pipe' });

/** The status and forms of a real cluster are the pattern. */
export async function simulate(real, forms) {
  const changes = new EventEmitter().setMaxListeners(0);
  const nodes = names.map((name, i) => ({ ...real.nodes[0], name, id: i + 1 }));
  const services = Array.from({ length: 1600 }, (_, i) => ({
    ...real.services[0],
    name: `service:s${i}`,
    owner: names[i % 16],
  }));
  const fence = '<fence><method name="1"><device name="pdu"/></method></fence>';
  const text = [
    '<cluster name="large" config_version="1"><clusternodes>',
    ...nodes.map((node) => `<clusternode name="${node.name}" nodeid="${node.id}">${fence}</clusternode>`),
    '</clusternodes><rm>',
    ...services.map((_, i) => `<service name="s${i}"><script name="s${i}" file="/etc/init.d/s${i}"/></service>`),
    '</rm></cluster>',
  ].join('\n');
  let tag = '0';

  async function answer(node, path, known) {
    if (path !== 'status') return { hello: { cluster: 'large' }, 'config/active': { text }, forms }[path] ?? [];
    if (known === tag) await once(changes, 'change', { signal: AbortSignal.timeout(2000) }).catch(() => {});
    const patch = known !== '';
    const status = { ...real, cluster: 'large', node, nodes, services: patch ? services.slice(0, 100) : services };
    return { tag, patch, changed: known === tag ? [] : [status] };
  }

  const agents = {};
  for (const node of names) {
    const pem = newIdentity(node);
    const server = createSecureServer({ key: pem, cert: pem }, async (request, response) => {
      await once(request.resume(), 'end');
      const [path, known] = request.url.replace('/agent/v1/', '').split('?patch=true&tag=');
      response.end(JSON.stringify(await answer(node, path, known)));
    });
    await once(server.listen(0, '127.0.0.1'), 'listening');
    const fingerprint = createHash('sha256').update(new X509Certificate(pem).raw).digest('hex');
    agents[node] = { host: '127.0.0.1', port: server.address().port, fingerprint };
  }

  /** Moves 100 services to the next node. One is frozen or unfrozen, which changes the page's heading. */
  function change() {
    services.slice(0, 100).forEach((one) => (one.owner = names[(names.indexOf(one.owner) + 1) % 16]));
    services[0].frozen = !services[0].frozen;
    tag = String(Number(tag) + 1);
    changes.emit('change');
  }
  return { agents, change };
}
