import { describe, expect, test } from 'vitest'
import { createOutline } from '../../../src/system/analysis/weaknesses/outline.ts'
import { describeGuessedValue } from '../../../src/system/format/guesses.ts'
import { inferStores } from '../../../src/system/format/kinds.ts'
import { parseSystem } from '../../../src/system/format/parse.ts'
import { importSystem } from '../../../src/system/import/system.ts'
import { createSystem } from '../../../src/system/model/system.ts'
import { start } from '../run.ts'
import { imported, importTopology } from './imported.ts'

/** A Deployment, with a Service unless `exposed` is false. `container` adds keys to its container. */
const workload = (name: string, container = 'image: shop', exposed = true): string => `---
apiVersion: apps/v1
kind: Deployment
metadata: { name: ${name} }
spec: { template: { metadata: { labels: { app: ${name} } }, spec: { containers: [{ name: ${name}, ${container} }] } } }
${exposed ? `---\napiVersion: v1\nkind: Service\nmetadata: { name: ${name} }\nspec: { selector: { app: ${name} } }\n` : ''}`

describe('which services hold state', () => {
  test.each([
    ['kafka-1: {}', 'broker'],
    ['events_nats: {}', 'broker'],
    ['minio-2: {}', 'database'],
    ['redis-cart: {}', 'cache'],
    ['orders-to-kafka: {}', undefined],
    ['kafka-consumer: {}', undefined],
    ['kafka: { kind: service }', undefined],
    ['bus: { kind: broker }', 'broker'],
  ])('%s is a store of kind %s', (service, kind) => {
    const { spec } = parseSystem(`traffic: { to: web, rate: 1 }\nservices: { web: {}, ${service} }`)
    expect(inferStores(spec!)).toEqual([undefined, kind])
  })

  test('the image decides where the name does not', async () => {
    const compose = await imported(
      importTopology(`services:
  web: { build: ., ports: ["80:80"], depends_on: [db, jobs, bus, orders-to-kafka] }
  db: { image: postgres }
  jobs: { image: valkey/valkey }
  bus: { image: "nats:2" }
  orders-to-kafka: { build: . }`),
    )
    expect(inferStores(compose.spec)).toEqual([undefined, 'database', 'cache', 'broker', undefined])
    const cluster = await imported(importTopology(workload('web') + workload('files', 'image: minio/minio')))
    expect(inferStores(cluster.spec)).toEqual([undefined, 'database'])
  })
})

describe('the platform', () => {
  const compose = 'services:\n  web: { build: . }'

  test('is that of the files, and a merge keeps Kubernetes', async () => {
    const first = await imported(importTopology(compose))
    const second = await imported(importTopology(workload('web'), first.text))
    const third = await imported(importTopology(compose, second.text))
    const diagram = await imported(importTopology('flowchart LR\n  web --> db'))
    const platforms = [first, second, third, diagram].map(({ spec }) => spec.platform)
    expect(platforms).toEqual(['compose', 'kubernetes', 'kubernetes', undefined])
  })

  test.each([
    ['"8080:80"', 8080],
    ['"127.0.0.1:81:80/tcp"', 81],
    ['{ target: 80, published: "82" }', 82],
    ['"80"', undefined],
    ['"8000-8010:80"', undefined],
    ['"127.0.0.1::80"', undefined],
  ])('the published port %s fixes the host port %s', async (port, hostPort) => {
    const { service } = await imported(importTopology(`services:\n  web: { build: ., ports: [${port}] }`))
    expect(service('web').hostPort).toBe(hostPort)
  })
})

/** Imports a Compose project whose NGINX mounts `files` in conf.d, in front of the named services. */
function importProxy(files: Readonly<Record<string, string>>, names: readonly string[], edge = '') {
  const compose = `services:
  edge: { image: nginx, ports: ["80:80"], volumes: ["./conf:/etc/nginx/conf.d"], ${edge} }
${names.map((name) => `  ${name}: { build: . }`).join('\n')}`
  const mounted = Object.entries(files).map(([name, text]) => ({ name: `shop/conf/${name}`, text, isInFolder: true }))
  return imported(importSystem([{ name: 'shop/compose.yaml', text: compose, isInFolder: true }, ...mounted]))
}

/** Returns the ratio of requests that fail while the services are down. */
function failuresWithout(text: string, ...names: readonly string[]): number {
  const faults = names.map((name) => `{ at: 0, service: ${name}, crash: 1 }`)
  const run = start(`${text}faults: [${faults.join(', ')}]`).until(8000)
  return run.read('failed') / (run.read('failed') + run.read('succeeded'))
}

describe('an NGINX configuration', () => {
  const site = (upstream: string, location = ''): Record<string, string> => ({
    'site.conf': `upstream pool { ${upstream} }\nserver { location / { ${location} proxy_pass http://pool; } }`,
  })

  test('a backup takes over, and auth_request is required', async () => {
    const conf = `upstream pool { server app:8080; server standby:8080 backup; }
server {
  location / { auth_request /check; proxy_pass http://pool; }
  location = /check { internal; proxy_pass http://auth:9000; }
}`
    const { service, spec, text, traffic } = await importProxy({ 'site.conf': conf }, ['app', 'standby', 'auth'])
    expect(traffic).toEqual(['edge'])
    expect(service('edge').calls.map(({ guessed, to, weight }) => [to, weight, guessed])).toEqual([
      ['auth', undefined, undefined],
      ['app', 1, undefined],
      ['standby', 0, undefined],
    ])
    expect(failuresWithout(text, 'app')).toBe(0)
    expect(failuresWithout(text, 'standby')).toBe(0)
    expect(failuresWithout(text, 'auth')).toBe(1)
    expect(failuresWithout(text, 'app', 'standby')).toBe(1)
    expect(createOutline(createSystem(spec).planOf({}), []).unreached).toEqual([])
  })

  test('weights and the timeout are facts, and the servers of an upstream take over from each other', async () => {
    const files = site('server a weight=9; server b weight=1; server c down;', 'proxy_read_timeout 2s;')
    const { service, text } = await importProxy(files, ['a', 'b', 'c'])
    expect(service('edge').calls.map(({ guessed, timeout, to, weight }) => [to, weight, timeout, guessed])).toEqual([
      ['a', 9, 2000, undefined],
      ['b', 1, 2000, undefined],
    ])
    expect(failuresWithout(text, 'a')).toBe(0)
    expect(failuresWithout(text, 'b')).toBe(0)
  })

  test('without further tries or max_fails, a failed server keeps its share', async () => {
    const files = site('server a max_fails=0; server b max_fails=0;', 'proxy_next_upstream off;')
    expect(failuresWithout((await importProxy(files, ['a', 'b'])).text, 'a')).toBeCloseTo(0.5, 0)
  })

  test('includes, templates and inherited directives apply, and the default timeout is 60 s', async () => {
    const files = {
      'slow.conf': 'proxy_read_timeout 1d;',
      'pool.conf': 'upstream pool { server a weight=3; server b; }',
      'site.conf.template': `server {
  location /api/ { include /etc/nginx/conf.d/slow.conf; proxy_pass http://pool; }
  location / { auth_request /auth; proxy_pass http://$WEB:3000; }
  location /auth { proxy_pass http://sso; }
}`,
    }
    const { service } = await importProxy(files, ['a', 'b', 'web', 'sso'], 'environment: { WEB: web }')
    expect(service('edge').calls.map(({ guessed, timeout, to, weight }) => [to, weight, timeout, guessed])).toEqual([
      ['sso', undefined, 60_000, ['probability']],
      ['a', 0.19, 86_400_000, ['weight']],
      ['b', 0.063, 86_400_000, ['weight']],
      ['web', 1, 60_000, ['weight']],
    ])
  })

  test('named, internal and exact locations are no backends, and a pattern can be the guard', async () => {
    const conf = `server {
  location = / { proxy_pass http://app; proxy_read_timeout 1s; }
  location / { auth_request /check; mirror /copy; proxy_pass http://app; proxy_read_timeout 30s; error_page 502 504 = @sorry; }
  location @sorry { proxy_pass http://sorry; }
  location = /copy { internal; proxy_pass http://shadow; }
  location ~ ^/check$ { internal; proxy_pass http://gate; }
}`
    const { report, service, text, traffic } = await importProxy({ 'site.conf': conf }, [
      'app',
      'sorry',
      'shadow',
      'gate',
    ])
    expect(traffic).toEqual(['edge'])
    expect(service('edge').calls.map(({ timeout, to, weight }) => [to, weight, timeout])).toEqual([
      ['gate', undefined, 60_000],
      ['app', undefined, 30_000],
    ])
    expect([failuresWithout(text, 'gate'), failuresWithout(text, 'sorry', 'shadow')]).toEqual([1, 0])
    expect(report).toMatch(/Clients cannot reach location @sorry.* location = \/copy\./)
  })

  test.each([
    'location / { proxy_pass http://app; }',
    'location / { try_files $uri @app; } location @app { proxy_pass http://app; }',
    'try_files $uri @app; location @app { proxy_pass http://app; }',
    'location / { error_page 404 = @app; } location @app { proxy_pass http://app; }',
    'location / { if (!-f $request_filename) { proxy_pass http://app; } }',
    'location / { try_files $uri /index.php$is_args$args; } location ~ ^/index\\.php(/|$) { internal; fastcgi_pass app:9000; }',
  ])('most requests go where “%s” leads', async (locations) => {
    const conf = `server { location /flower/ { proxy_pass http://dashboard; } ${locations} }`
    const { service } = await importProxy({ 'site.conf': conf }, ['app', 'dashboard'])
    expect(service('edge').calls.map(({ to, weight }) => [to, weight])).toEqual([
      ['dashboard', 0.25],
      ['app', 1],
    ])
  })

  test.each([
    ['= /auth/user', 'b'],
    ['^~ /auth/', 'b'],
    ['/auth/', 'a'],
    ['= /auth', 'a'],
  ])('beside a matching pattern to a, location %s to b makes %s the guard', async (match, guard) => {
    const conf = `server { location / { auth_request /auth/user; proxy_pass http://app; }
  location ~* /AUTH/ { internal; proxy_pass http://a; } location ${match} { internal; proxy_pass http://b; } }`
    expect((await importProxy({ 'site.conf': conf }, ['app', 'a', 'b'])).calls).toEqual([`edge>${guard}`, 'edge>app'])
  })

  test('an included file needs no extension', async () => {
    const mounts = ['site.conf', 'locations'].map((name) => `"./${name}:/etc/nginx/conf.d/${name}"`)
    const { service } = await imported(
      importSystem(
        [
          {
            name: 'compose.yaml',
            text: `services:\n  edge: { image: nginx, volumes: [${mounts}] }\n  app: { build: . }`,
          },
          { name: 'site.conf', text: 'proxy_read_timeout 30m;\nserver { include /etc/nginx/conf.d/locations; }' },
        ],
        { readFile: (path) => (path === 'locations' ? 'location / { proxy_pass http://app; }' : undefined) },
      ),
    )
    expect(service('edge').calls).toMatchObject([{ to: 'app', timeout: 1_800_000 }])
  })

  test('what is skipped is named', async () => {
    const conf = `upstream pool { least_conn; server app max_conns=5; }
server {
  location / { limit_req zone=one; proxy_connect_timeout 1s; proxy_pass http://pool; }
  location /ws { proxy_read_timeout 1h; proxy_pass http://pool; }
}`
    const { report } = await importProxy({ 'site.conf': conf }, ['app'])
    expect(report).toContain(
      'Ignored in the NGINX configuration: max_conns, least_conn, limit_req, proxy_connect_timeout.',
    )
    expect(report).toContain('Calls to app have the timeout of location /. Not used: location /ws (60 min).')
    const other = await importProxy({ 'edge.conf': 'backend web\n  server one app:80 check' }, ['app'])
    expect(other.report).toContain('Only addresses were read from edge.conf.')
  })

  test('the annotations of an Ingress give the timeout of its traffic', async () => {
    const { report, spec } = await imported(
      importTopology(`${workload('app')}---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: site
  annotations: { nginx.ingress.kubernetes.io/proxy-read-timeout: "5", nginx.ingress.kubernetes.io/limit-rps: "10" }
spec: { defaultBackend: { service: { name: app } } }`),
    )
    expect(spec.traffic).toMatchObject([{ to: 'app', timeout: 5000 }])
    expect(report).toContain('Ignored in Ingress site: limit_rps.')
  })

  test('the usual files of a build context are loaded, or the folder is named', async () => {
    const text = 'services:\n  nginx: { build: ./nginx, ports: ["80:80"], depends_on: [app] }\n  app: { build: . }'
    const conf = 'server { location / { proxy_pass http://app; proxy_read_timeout 4s; } }'
    const read = (readFile: (path: string) => string | undefined) =>
      imported(importSystem([{ name: 'compose.yaml', text }], { readFile }))
    const { service } = await read((path) => (path === 'nginx/nginx.conf' ? conf : undefined))
    expect(service('nginx').calls).toMatchObject([{ to: 'app', timeout: 4000 }])
    expect((await read(() => undefined)).missing.join()).toContain('the routes of nginx may be in nginx,')
  })

  test('is also read from a build context and from a ConfigMap', async () => {
    const conf = 'server { location / { proxy_read_timeout 3s; proxy_pass http://app:80; } }'
    const built = await imported(
      importSystem([
        {
          name: 'shop/compose.yaml',
          text: 'services:\n  nginx: { build: ./nginx, ports: ["80:80"] }\n  app: { build: . }',
          isInFolder: true,
        },
        { name: 'shop/nginx/default.conf', text: conf, isInFolder: true },
      ]),
    )
    const proxy = workload('nginx', 'image: nginx, volumeMounts: [{ name: conf, mountPath: /etc/nginx/conf.d }]')
    const volumes = 'volumes: [{ name: conf, configMap: { name: site } }]'
    const manifests = `${proxy.replace('containers:', `${volumes}, containers:`)}${workload('app')}---
{ apiVersion: v1, kind: ConfigMap, metadata: { name: site }, data: { site.conf: "${conf}" } }`
    for (const { service } of [built, await imported(importTopology(manifests))])
      expect(service('nginx').calls).toMatchObject([{ to: 'app', timeout: 3000 }])
  })
})

describe('the workers of a server', () => {
  const importApp = (settings: string) =>
    imported(importTopology(`services:\n  app: { build: ., ports: ["80:80"], ${settings} }`))

  test.each([
    ['command: gunicorn shop.wsgi --workers 2 --threads 2', 4],
    ['command: [gunicorn, -w4, -b, ":80", shop.wsgi]', 4],
    ['command: "sh -c \'migrate && gunicorn -w $$N shop.wsgi\'", environment: { N: 5 }', 5],
    ['command: uwsgi --http :80 --processes 4 --threads 2', 8],
    ['command: "bundle exec puma -w 2 -t 1:8"', 16],
    ['command: celery -A shop worker -c 3, environment: { GUNICORN_WORKERS: 9 }', 3],
    ['command: run taskworker --concurrency=7', 7],
    ['command: bundle exec sidekiq -c 10', 10],
    ['command: celery -A shop worker --pool=solo --concurrency=8', 1],
    ['command: "celery -A shop worker --autoscale=10,3 --concurrency=3"', 10],
    ['command: "sh -c \'pg_isready -p 5432 && uwsgi -p 3; sleep -w 9\'"', 3],
    ['command: [bash, -ec, "N=3\\nuntil nc -w 9 db; do sleep 1; done\\nexec gunicorn -w $$N shop # -w 7"]', 3],
    ['command: [sh, -c, "gunicorn $$OPTIONS shop"], environment: { OPTIONS: -w 2 --threads 3 }', 6],
    ['entrypoint: [sh, -c, \'migrate && exec "$$@"\', --], command: gunicorn -w 2 shop', 2],
    ['command: "gunicorn shop\\n  --workers 3"', 3],
    ['command: rq worker-pool -n 6', 6],
    ['command: [sh, -c, "N=3; gunicorn -w $$((2 * N + 1)) shop"]', 7],
  ])('%s gives %i', async (settings, workers) => {
    const app = (await importApp(settings)).service('app')
    expect([app.workers, app.guessed?.includes('workers')]).toEqual([workers, false])
  })

  test.each([
    [
      'command: "sh -c \'pg_isready -h db -p 5432 && uwsgi --ini app.ini\'"',
      1,
      'uWSGI’s default is 1. Look in app.ini.',
    ],
    [
      'entrypoint: [wait-for, "db:5432", -t, "60", --], command: bin/rails server',
      5,
      'Puma’s default is 5. Look in config/puma.rb.',
    ],
    ['command: "gunicorn shop.wsgi -b :8000"', 1, 'Gunicorn’s default is 1. Look in gunicorn.conf.py.'],
    [
      'command: ./start.sh, environment: { GUNICORN_OPTS: --workers 20 }',
      20,
      'The files give only --workers 20. Look in ./start.sh.',
    ],
    [
      'command: sidekiq -C config/sidekiq.yml, environment: { RAILS_MAX_THREADS: 3 }',
      3,
      'The files give only RAILS_MAX_THREADS 3. Look in config/sidekiq.yml.',
    ],
    [
      'command: [sh, -c, "celery -A a worker -c 4 & celery -A a worker -c 4; wait"]',
      8,
      'Its command starts 2 servers, which may not share their work.',
    ],
    ['command: waitress-serve shop:app', 4, 'Waitress’s default is 4.'],
    ['command: rq worker mail', 1, 'RQ’s default is 1.'],
    ['command: "sh -c \'gunicorn shop.wsgi --workers $$N --threads 4\'"', 4, 'The files give no value for --workers.'],
    ['command: [sh, -c, "gunicorn -w $$(nproc --ignore 2) shop"]', 1, 'The files give no value for -w.'],
    [
      'command: [sh, -c, "N=2; if test -f big; then N=8; fi; gunicorn --workers $$N"]',
      1,
      'The files give no value for --workers.',
    ],
    ['command: gunicorn -w 3 -c deploy/web.py shop', 3, 'The files give only -w 3. Look in deploy/web.py.'],
    [
      'command: [sh, -c, "if true; then gunicorn -w 2; else gunicorn -w 3; fi"]',
      3,
      'Its command can start one of several servers.',
    ],
    ['command: [sh, -c, "echo gunicorn -w 9; ./start.sh"]', 64, 'Look in ./start.sh.'],
    ['command: "gunicorn shop:app -w 2 -k asgi"', 64, undefined],
  ])('%s guesses %i', async (settings, workers, note) => {
    const app = (await importApp(settings)).service('app')
    expect([app.workers, app.guessed?.includes('workers'), app.workersNote]).toEqual([workers, true, note])
  })

  test.each([
    ['command: gunicorn shop.wsgi, environment: { WEB_CONCURRENCY: 3 }', 3],
    ['command: gunicorn shop.wsgi -w 2, environment: { GUNICORN_CMD_ARGS: "--workers=9 --threads=3" }', 6],
    ['environment: { GUNICORN_WORKERS: 3, GUNICORN_THREADS: 2 }', 6],
    ['environment: { GUNICORN_CMD_ARGS: "--workers 3 --threads 2 --worker-class gthread" }', 6],
    ['environment: { WEB_CONCURRENCY: 2, RAILS_MAX_THREADS: 3 }', 6],
    ['environment: { SERVER_TOMCAT_THREADS_MAX: 50 }', 50],
    ['environment: { JAVA_OPTS: -Dserver.tomcat.threads.max=20 }', 20],
    ['environment: { PHP_FPM_PM_MAX_CHILDREN: 12 }', 12],
    ['command: [sh, -c, "WEB_CONCURRENCY=$${N:-7} gunicorn shop"]', 7],
    ['command: rq worker -n 6', 1],
    ['command: puma -t 4 --config deploy.rb', 4],
    ['command: ./start.sh, environment: { UWSGI_OPTS: -p 7 }', 7],
  ])('%s gives %i as a guess, because no command states it', async (settings, workers) => {
    const app = (await importApp(settings)).service('app')
    expect([app.workers, app.guessed?.includes('workers')]).toEqual([workers, true])
  })

  test('a default lowers a guessed rate, and gives way to a known one', async () => {
    const compose = 'services:\n  app: { build: ., ports: ["80:80"], command: gunicorn shop }'
    const fresh = await imported(
      importTopology(`${compose.replace('build', 'depends_on: [db], build')}\n  db: { image: postgres }`),
    )
    expect([fresh.service('app').workers, fresh.spec.traffic[0]!.rate]).toEqual([1, 12])
    const busy = 'traffic: { to: app, rate: 200 }\nservices: { app: { workers: 64, guessed: { workers: 64 } } }'
    expect((await imported(importTopology(compose, busy))).service('app').workers).toBe(8)
  })

  test('a command that multiplies its own script ends', async () => {
    const script = 'sh -c "$$S"; '.repeat(300)
    const { service } = await importApp(`command: [sh, -c, '${script}'], environment: { S: '${script}' }`)
    expect(service('app').guessed).toContain('workers')
  })

  test.each([
    ['command: gunicorn -k uvicorn.workers.UvicornWorker --workers 2 shop', '--workers'],
    ['command: uvicorn shop:app --workers 2', '--workers'],
    ['environment: { WEB_CONCURRENCY: 2 }', 'WEB_CONCURRENCY'],
    ['command: gunicorn --timeout 30 shop', '--timeout'],
  ])('%s leaves them guessed, and names %s', async (settings, unused) => {
    const { report, service } = await importApp(settings)
    expect(service('app').guessed).toContain('workers')
    expect(report).toContain(`read but not used: ${unused}.`)
  })

  test('leave their unused limits in the system, however many there are', async () => {
    const limitsOf = async (settings: string) => (await importApp(settings)).service('app').unusedLimits
    expect(await limitsOf('command: gunicorn -w 2 shop')).toBeUndefined()
    expect(await limitsOf('command: gunicorn -w 2 --timeout=20 shop, environment: { DB_TIMEOUT: "5s;x" }')).toBe(
      '--timeout 20 and DB_TIMEOUT 5s',
    )
    const many = Array.from({ length: 20 }, (_, index) => `PAYMENT_PROVIDER_${index}_TIMEOUT: 5`)
    expect(await limitsOf(`environment: { ${many.join(', ')} }`)).toMatch(/_2_TIMEOUT 5 and 17 more$/)
    const { service } = await imported(
      importTopology(workload('app', 'image: shop, args: [gunicorn, --timeout, "20"]')),
    )
    expect(service('app').unusedLimits).toBe('--timeout 20')
  })

  test('need the broker of their jobs, while the use of another store stays a guess', async () => {
    const { service } = await imported(
      importTopology(`services:
  worker:
    image: shop
    command: celery worker
    environment: { DATABASE_URL: "postgres://db/shop", REDIS_URL: "redis://redis", CELERY_BROKER_URL: "redis://redis" }
  db: { image: postgres }
  redis: { image: redis }`),
    )
    expect(service('worker').calls.map(({ guessed, to }) => [to, guessed?.toSorted()])).toEqual([
      ['db', ['optional', 'probability', 'timeout']],
      ['redis', ['timeout']],
    ])
    expect(describeGuessedValue('worker.calls.redis.timeout', '0')).toBe('no timeout')
  })

  test('in a shared environment go to the containers that run that server', async () => {
    const { spec } = await imported(
      importTopology(`x-env: &env { GUNICORN_WORKERS: 3, CELERY_WORKER_CONCURRENCY: 4 }
services:
  web: { image: shop, ports: ["80:80"], environment: *env }
  worker: { image: shop, command: /start-worker, environment: *env }
  beat: { image: shop, command: /start-beat, environment: *env }
  sync: { image: vendor/sync, command: start, environment: *env }`),
    )
    const counted = spec.services.filter(({ workersNote }) => workersNote?.startsWith('The files give'))
    expect(counted.map(({ name, workers }) => [name, workers])).toEqual([
      ['web', 3],
      ['worker', 4],
    ])
  })

  test('are read from manifests, and a guessed rate fits them', async () => {
    const api = workload('api', 'image: shop, args: [gunicorn, --workers=1, shop], env: [{ name: DB_HOST, value: db }]')
    const { service, spec } = await imported(importTopology(api + workload('db', 'image: postgres')))
    expect(service('api').workers).toBe(1)
    // A request holds the worker for 20 ms, and may use a quarter of its time.
    expect(spec.traffic).toMatchObject([{ rate: 12, guessed: ['rate'] }])
  })
})

describe('the port of a probe', () => {
  const sidecar = (port: number): string => `{ name: front, ports: [{ name: app, containerPort: ${port} }] }`
  test.each([
    ['the named port of another container', `containers: [${sidecar(8080)}, MAIN]`, '', false],
    [
      'the port behind a proxy in the pod',
      `containers: [${sidecar(80)}, MAIN]`,
      'ports: [{ containerPort: 8080 }]',
      false,
    ],
    ['a second port behind that proxy', `containers: [${sidecar(80)}, MAIN]`, 'ports: [{ containerPort: 8000 }]', true],
    [
      'a port other than that of a native sidecar',
      `initContainers: [${sidecar(80).replace('name: front', 'restartPolicy: Always')}], containers: [MAIN]`,
      'ports: [{ containerPort: 8000 }]',
      true,
    ],
    ['a port beside a name that no container has', 'containers: [MAIN]', '', false],
  ])('%s', async (_, pod, ports, isSeparate) => {
    const main = `{ name: shop, livenessProbe: { httpGet: { path: /, port: 8080 } }, ${ports} }`
    const { report, service } = await imported(
      importTopology(`apiVersion: apps/v1
kind: Deployment
metadata: { name: shop }
spec: { template: { metadata: { labels: { app: shop } }, spec: { ${pod.replace('MAIN', main)} } } }
---
{ apiVersion: v1, kind: Service, metadata: { name: shop },
  spec: { selector: { app: shop }, ports: [{ port: 80, targetPort: app }] } }`),
    )
    expect([service('shop').livenessProbe!.separatePort, report.includes('no Service exposes')]).toEqual([
      isSeparate,
      isSeparate,
    ])
  })
})

test.each([
  ['PROMETHEUS_EXPORTER_ENABLED: "false", PROMETHEUS_EXPORTER_HOST: other', []],
  ['USE_SEARCH: 0, SEARCH_URL: "http://other"', []],
  ['SEARCH_DISABLED: true, SEARCH_URL: "http://other"', []],
  ['SEARCH_TLS_ENABLED: false, SEARCH_URL: "http://other"', ['app>other']],
])('a feature that is turned off makes no call: %s', async (variables, calls) => {
  const compose = `services:\n  app: { build: ., environment: { ${variables} } }\n  other: { build: . }`
  const settings =
    `{ apiVersion: v1, kind: ConfigMap, metadata: { name: own }, ` +
    `data: { ${variables.replace(/: (true|false)/, ': "$1"')} } }`
  const manifests = `${workload('app', 'envFrom: [{ configMapRef: { name: own } }]')}${workload('other')}---\n${settings}`
  for (const text of [compose, manifests]) expect((await imported(importTopology(text))).calls).toEqual(calls)
})

describe('shared configuration', () => {
  const shared = 'image: shop, envFrom: [{ configMapRef: { name: shared } }]'
  const cluster = (data: string): string =>
    `${workload('api', shared)}${workload('worker', shared, false)}${workload('redis', 'image: redis')}${workload('render')}---
{ apiVersion: v1, kind: ConfigMap, metadata: { name: shared },
  data: { REDIS_URL: "redis://redis:6379", RENDER_URL: "http://render:3000", ${data} } }`

  test.each(['', 'API_URL: "http://api"'])('a ConfigMap gives guessed calls and no entry point (%s)', async (data) => {
    const { calls, service, spec, traffic } = await imported(importTopology(cluster(data)))
    expect(traffic).toEqual(['api'])
    expect(calls).toEqual(['api>redis', 'api>render', 'worker>redis', 'worker>render'])
    expect(service('api').calls[0]!.guessed).toEqual(['optional', 'probability', 'timeout'])
    expect(spec.queues).toMatchObject([{ consumer: 'worker', guessed: ['rate'] }])
  })

  test('a worker that calls no store gets no queue', async () => {
    const worker = workload('worker', 'image: shop, env: [{ name: API_URL, value: "http://api" }]', false)
    const { calls, spec } = await imported(importTopology(workload('api') + worker))
    expect([calls, spec.queues]).toEqual([['worker>api'], undefined])
  })

  test('behind a proxy, a shared environment reaches the services that it names, and only a worker gets jobs', async () => {
    const { calls, spec } = await imported(
      importTopology(`x-env: &env { REDIS_URL: "redis://redis", RENDER_URL: "http://render:3000" }
services:
  proxy: { image: nginx, ports: ["80:80"], depends_on: [api] }
  api: { build: ., environment: *env }
  render: { build: ., environment: *env }
  tasks: { build: ., command: celery -A shop worker, environment: *env }
  clock: { build: ., command: celery -A shop beat, environment: *env }
  redis: { image: redis }`),
    )
    expect(calls).toEqual(expect.arrayContaining(['api>render', 'tasks>redis']))
    expect(spec.queues?.map(({ consumer }) => consumer)).toEqual(['tasks'])
  })
})
