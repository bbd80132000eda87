import { describe, expect, test } from 'vitest'
import { serializeTrace } from '../../../src/contract/trace.ts'
import { readLoad } from '../../../src/formats/load/load.ts'

/** Parses a load and fails the test on an error. */
function read(text: string) {
  const result = readLoad(text)
  if ('failed' in result) throw new Error(result.failed)
  return result
}

/** Formats points as `seconds:rate`, as in links. */
const load = (text: string): string => serializeTrace(read(text).trace)

const lines = (...all: readonly string[]): string => all.join('\n')

describe('each request is counted once', () => {
  const table = (names: string, row: string) => lines(names, `2026-03-02 09:00:00,${row}`, `2026-03-02 09:01:00,${row}`)
  const leftOut = (text: string) => read(text).notices.find((notice) => notice.startsWith('Left out')) ?? ''

  test.each([
    ['Success,Errors', '40 req/s,60 req/s', ''],
    ['successful requests/min,failed requests/min', '2400,3600', ''],
    ['Successful requests,5xx', '60 req/s,40 req/s', ''],
    ['ok,failed,error rate', '40,60,0.6', '“error rate”'],
    ['Success,Errors,Throttled', '40 req/s,50 req/s,10 req/s', ''],
    ['Requests,Success,Errors', '100 req/s,40 req/s,60 req/s', '“Success” and “Errors”'],
    ['Total,Success,Errors', '100 req/s,40 req/s,60 req/s', '“Success” and “Errors”'],
    ['Requests,Errors,Cached', '100 req/s,5 req/s,60 req/s', '“Errors” and “Cached”'],
    ['web,error-pages', '60 req/s,40 req/s', ''],
    ['web,error-pages', '60,40', ''],
    ['failover-proxy,failure-detector', '60 req/s,40 req/s', ''],
    [
      'web,error-responses,error-pages errors',
      '100 req/s,5 req/s,1 req/s',
      '“error-responses” and “error-pages errors”',
    ],
    ['accounts,transactions,cards', '89 req/s,10 req/s,1 req/s', ''],
    ['accounts,transactions,cards', '10 req/s,89 req/s,1 req/s', ''],
    ['accounts,transactions,cards', '60 req/s,100 req/s,40 req/s', '“accounts” and “cards”'],
  ])('%s with %s', (names, row, omitted) => {
    const text = table(`Time,${names}`, row)
    expect([read(text).trace.rates, leftOut(text)]).toEqual([[100, 100], omitted && `Left out: ${omitted}.`])
  })

  test.each([
    ['LoadBalancer:a RequestCountPerTarget Sum 60', 100],
    ['LoadBalancer:a RequestCount SampleCount 60', 100],
    ['LoadBalancer:a TargetGroup:x RequestCount Sum 60', 100],
    ['LoadBalancer:b RequestCount Sum 60', 150],
  ])('%s beside a’s RequestCount gives %i/s', (label, rate) => {
    const text = table(`Full label,${label},LoadBalancer:a RequestCount Sum 60`, '3000,6000')
    expect([read(text).trace.rates[0], leftOut(text).includes(label)]).toEqual([rate, rate === 100])
  })
})

describe('tables exported by tools', () => {
  const locust =
    'Timestamp,User Count,Type,Name,Requests/s,Failures/s,50%,95%,Total Request Count,Total Failure Count,' +
    'Total Median Response Time,Total Average Response Time,Total Min Response Time,Total Max Response Time,' +
    'Total Average Content Size'

  test.each([
    [
      'Locust, --csv: the header names the column',
      lines(
        locust,
        '1714557600,30,,Aggregated,210.000000,0.000000,N/A,N/A,0,0,0,0.0,0,0,0',
        '1714557601,60,,Aggregated,430.000000,1.000000,12,40,210,0,12,14.2,3,51,1256',
      ),
      '0:210,1:430',
    ],
    [
      'Locust, --csv-full-history: the sum stands in lines of its own',
      lines(
        locust,
        '1714557600,30,GET,/cart,100.000000,0.000000,12,40,10,0,0,0.0,0,0,0',
        '1714557600,30,GET,/item,110.000000,0.000000,N/A,N/A,0,0,0,0.0,0,0,0',
        '1714557600,30,,Aggregated,210.000000,0.000000,12,40,10,0,0,0.0,0,0,0',
        '1714557601,60,GET,/cart,200.000000,1.000000,12,40,210,0,12,14.2,3,51,1256',
        '1714557601,60,GET,/item,230.000000,1.000000,12,40,210,0,12,14.2,3,51,1256',
        '1714557601,60,,Aggregated,430.000000,1.000000,12,40,210,0,12,14.2,3,51,1256',
      ),
      '0:210,1:430',
    ],
    [
      'Grafana, series joined by time, formatted, for Excel',
      '\uFEFFsep=,\r\n"Time","{pod=""web-1"", zone=""a""}","{pod=""web-2"", zone=""b""}"\r\n' +
        '2024-05-01 10:00:00,12.3 req/s,800 req/s\r\n2024-05-01 10:00:15,13.3 req/s,1.20K req/s\r\n',
      '0:812.3,15:1213.3',
    ],
    [
      'Grafana, unformatted, with names that hold commas without quotes',
      'Time,{pod="web-1", zone="a"}\r\n1714557600000,12.3\r\n1714557615000,13.3\r\n',
      '0:12.3,15:13.3',
    ],
    [
      'Grafana 6, series as rows',
      lines('Series;Time;Value', 'web;2024-05-01T10:00:00Z;120', 'web;2024-05-01T10:01:00Z;180'),
      '0:120,60:180',
    ],
    [
      'Grafana, several series as rows',
      lines(
        'Series;Time;Value',
        'web;2024-05-01T10:00:00+02:00;120',
        'web;2024-05-01T10:01:00+02:00;180',
        'api;2024-05-01T10:00:00+02:00;20',
        'api;2024-05-01T10:01:00+02:00;30',
      ),
      '0:140,60:210',
    ],
    [
      'Grafana, a table for each series',
      'Time,web\r\n1714557600000,5\r\n1714557660000,6\r\n\r\nTime,api\r\n1714557600000,1\r\n1714557660000,2\r\n',
      '0:6,60:8',
    ],
    [
      'CloudWatch, counts of each minute',
      lines(
        'Id,m1',
        'StatusCode,Complete',
        'Messages,',
        'Full label,eu-west-1:AWS/Lambda FunctionName:thumbnails Invocations Sum 60',
        'Label,"Invocations [sum: 7,500]"',
        '2026/03/02 09:00:00,600',
        '2026/03/02 09:01:00,1200',
        '2026/03/02 09:02:00,1800',
        '2026/03/02 09:03:00,2400',
        '2026/03/02 09:04:00,900',
        '2026/03/02 09:05:00,600',
      ),
      '0:10,60:20,120:30,180:40,240:15,300:10',
    ],
    [
      'Grafana, with a series that is named like a number of users',
      lines(
        '"Time","user-service","order-service"',
        '2026-03-02 09:00:00,50 req/s,10 req/s',
        '2026-03-02 09:00:30,60 req/s,20 req/s',
        '2026-03-02 09:01:00,80 req/s,20 req/s',
      ),
      '0:60,30:80,60:100',
    ],
    [
      'Grafana, with errors beside the services',
      lines(
        'Time,query-service,cart,errors',
        '2026-03-02 09:00:00,5 req/s,2 req/s,1 req/s',
        '2026-03-02 09:00:30,6 req/s,2 req/s,1 req/s',
      ),
      '0:7,30:8',
    ],
    [
      'CloudWatch, which omits the periods without requests',
      lines('Full label,AWS/ApiGateway Count Sum 60', '2026/03/02 09:00:00,600', '2026/03/02 09:05:00,1200'),
      '0:10,60:0,300:20',
    ],
    [
      'CloudWatch, with other metrics of a function that is named like an error',
      lines(
        'Id,m1,m2,m3',
        'Full label,FunctionName:error-log Invocations Sum 60,AWS/Lambda Throttles Sum 60,AWS/Lambda Duration Average 60',
        'Label,Aufrufe,Drosselungen,Dauer',
        '2024/05/01 10:00:00,1200,60,80',
        '2024/05/01 10:01:00,600,60,80',
        '2024/05/01 10:02:00,900,60,80',
      ),
      '0:20,60:10,120:15',
    ],
    [
      'k6, a line for each measurement',
      lines(
        'metric_name,timestamp,metric_value,check,error,method,name,status',
        'http_reqs,1714557600,1.000000,,,GET,https://shop,200',
        'http_req_duration,1714557600,81.4,,,GET,https://shop,200',
        'http_reqs,1714557600,1.000000,,,GET,https://shop,200',
        'http_reqs,1714557602,1.000000,,,GET,https://shop,200',
      ),
      '0:2,1:0,2:1',
    ],
    [
      'JMeter, a line for each request',
      lines(
        'timeStamp,elapsed,label,responseCode,threadName,success,bytes,grpThreads,allThreads,Latency,Connect',
        '1714557600100,120,Home,200,Users 1-1,true,1500,1,1,118,20',
        '1714557600900,90,Home,200,Users 1-1,true,1500,1,1,88,0',
        '1714557601200,95,Home,200,Users 1-1,true,1500,1,1,91,0',
      ),
      '0:2,1:1',
    ],
    [
      'Kibana, counts of each half minute, one of them missing',
      lines(
        '"@timestamp per 30 seconds","Count of records"',
        '"May 1, 2024 @ 10:00:00.000","1,200"',
        '"May 1, 2024 @ 10:00:30.000","1,500"',
        '"May 1, 2024 @ 10:01:30.000","300"',
        '"May 1, 2024 @ 10:02:00.000","600"',
      ),
      '0:40,30:50,60:0,90:10,120:20',
    ],
    [
      'Azure Monitor, counts of each minute',
      lines(
        '"TimeGenerated [UTC]","Requests (Count)"',
        '"5/13/2024, 10:00:00.000 AM",120',
        '"5/13/2024, 10:01:00.000 AM",180',
      ),
      '0:2,60:3',
    ],
    [
      'Google Cloud Monitoring',
      lines(
        'TimeSeries ID,project_id: shop',
        'Wed May 01 2024 10:00:00 GMT+0200 (Central European Summer Time),12.5',
        'Wed May 01 2024 10:01:00 GMT+0200 (Central European Summer Time),13',
      ),
      '0:12.5,60:13',
    ],
    [
      'InfluxDB, annotated',
      lines(
        '#datatype,string,long,dateTime:RFC3339,dateTime:RFC3339,dateTime:RFC3339,double',
        '#default,_result,,,,,',
        ',result,table,_start,_stop,_time,_value',
        ',,0,2024-05-01T09:00:00Z,2024-05-01T11:00:00Z,2024-05-01T10:00:00Z,12.5',
        ',,0,2024-05-01T09:00:00Z,2024-05-01T11:00:00Z,2024-05-01T10:01:00Z,14',
      ),
      '0:12.5,60:14',
    ],
    [
      'Azure Monitor, sums of each minute',
      lines('Timestamp (UTC),Requests (Sum)', '2024-05-01T10:00:00Z,7200', '2024-05-01T10:01:00Z,10800'),
      '0:120,60:180',
    ],
    [
      'CloudWatch, whose lines of names come in any order',
      lines('Label,RequestCount', 'Id,m1', '2024/05/01 10:00:00,7200', '2024/05/01 10:01:00,10800'),
      '0:120,60:180',
    ],
    [
      'Datadog, as counts',
      lines(
        'time,"sum:trace.http.request.hits{service:web}.as_count()"',
        '2024-05-01T10:00:00Z,7200',
        '2024-05-01T10:01:00Z,10800',
      ),
      '0:120,60:180',
    ],
    [
      'Elasticsearch, a histogram by date',
      JSON.stringify({
        aggregations: {
          load: {
            buckets: [
              { key_as_string: '2024-05-01T10:00:00.000Z', key: 1714557600000, doc_count: 7200 },
              { key_as_string: '2024-05-01T10:01:00.000Z', key: 1714557660000, doc_count: 10800 },
            ],
          },
        },
      }),
      '0:120,60:180',
    ],
    [
      'Artillery, run --output: the requests of each 10 s, none in one of them',
      JSON.stringify({
        aggregate: { counters: { 'http.requests': 360 }, rates: { 'http.request_rate': 12 }, period: 1714557630000 },
        intermediate: [
          { counters: { 'http.requests': 120 }, rates: { 'http.request_rate': 12 }, period: '1714557600000' },
          { counters: { 'http.requests': 180 }, rates: { 'http.request_rate': 18 }, period: '1714557610000' },
          { counters: { 'vusers.failed': 3 }, rates: {}, period: '1714557620000' },
          { counters: { 'http.requests': 60 }, rates: { 'http.request_rate': 6 }, period: '1714557630000' },
        ],
      }),
      '0:12,10:18,20:0,30:6',
    ],
    [
      'Artillery 1',
      JSON.stringify({
        aggregate: { timestamp: '2016-03-16T15:22:45.502Z', requestsCompleted: 300, rps: { count: 300, mean: 15 } },
        intermediate: [
          { timestamp: '2016-03-16T15:22:25.502Z', requestsCompleted: 100, rps: { count: 100, mean: 10 } },
          { timestamp: '2016-03-16T15:22:35.502Z', requestsCompleted: 200, rps: { count: 200, mean: 20 } },
        ],
      }),
      '0:10,10:20',
    ],
    ['a table in Markdown', '| time | rps |\n|---|---|\n| 0 | 10 |\n| 60 | 20 |', '0:10,60:20'],
    ['pandas, with an index', ',time,rps\n0,2024-05-01 10:00:00,5\n1,2024-05-01 10:01:00,6', '0:5,60:6'],
  ])('%s', (_, text, expected) => {
    expect(load(text)).toBe(expected)
  })
})

describe('logs with one request per line', () => {
  const k6 = (time: string): string => `{"metric":"http_reqs","type":"Point","data":{"time":"${time}","value":1}}`
  const web = (time: string): string =>
    `10.0.0.7 - - [01/May/2024:${time} +0000] "GET /cart HTTP/1.1" 200 512 "-" "curl/8.5"`

  test.each([
    ['NGINX and Apache', lines(web('10:00:00'), web('10:00:00'), web('10:00:02')), '0:2,1:0,2:1'],
    [
      'Envoy and Istio',
      lines(
        '[2024-05-01T10:00:00.123Z] "GET /cart HTTP/1.1" 200 - 0 12 3 2 "-" "curl/8.5" "1f" "shop" "10.0.0.7:80"',
        '[2024-05-01T10:00:00.823Z] "GET /cart HTTP/1.1" 200 - 0 12 3 2 "-" "curl/8.5" "2f" "shop" "10.0.0.7:80"',
        '[2024-05-01T10:00:02.123Z] "GET /cart HTTP/1.1" 503 UH 0 12 3 2 "-" "curl/8.5" "3f" "shop" "-"',
      ),
      '0:2,1:0,2:1',
    ],
    [
      'a load balancer of AWS',
      lines(
        'https 2024-05-01T10:00:00.186641Z app/shop/50dc 10.0.0.7:2817 10.0.0.1:80 0.0 0.1 0.0 200 200 34 366 "GET /"',
        'https 2024-05-01T10:00:01.186641Z app/shop/50dc 10.0.0.7:2817 10.0.0.1:80 0.0 0.1 0.0 200 200 34 366 "GET /"',
      ),
      '0:1,1:1',
    ],
    [
      'Gatling, simulation.log',
      lines(
        'RUN\tshop.Basic\tbasic\t1714557600000\t \t3.9.5',
        'USER\tbuyers\tSTART\t1714557600000',
        'REQUEST\t\thome\t1714557600100\t1714557600250\tOK\t ',
        'REQUEST\t\tcart\t1714557600400\t1714557600450\tKO\tstatus 503',
        'REQUEST\t\thome\t1714557601400\t1714557601450\tOK\t ',
      ),
      '0:2,1:1',
    ],
    [
      'Traefik, as JSON',
      lines(
        '{"StartUTC":"2024-05-01T10:00:00.1Z","DownstreamStatus":200,"RequestMethod":"GET","Duration":1200}',
        '{"StartUTC":"2024-05-01T10:00:01.3Z","DownstreamStatus":200,"RequestMethod":"GET","Duration":1100}',
      ),
      '0:1,1:1',
    ],
    [
      'hey, -o csv',
      lines(
        'response-time,DNS+dialup,DNS,Request-write,Response-delay,Response-read,status-code,offset',
        '0.0521,0.0100,0.0020,0.0001,0.0300,0.0010,200,0.0100',
        '0.0421,0.0000,0.0000,0.0001,0.0300,0.0010,200,0.5100',
        '0.0421,0.0000,0.0000,0.0001,0.0300,0.0010,200,1.5100',
      ),
      '0:2,1:1',
    ],
    [
      'ab, -g',
      lines(
        'starttime\tseconds\tctime\tdtime\tttime\twait',
        'Wed May 01 10:00:00 2024\t1714557600\t0\t5\t5\t5',
        'Wed May 01 10:00:00 2024\t1714557600\t0\t6\t6\t6',
        'Wed May 01 10:00:02 2024\t1714557602\t1\t5\t6\t5',
      ),
      '0:2,1:0,2:1',
    ],
    [
      'Vegeta, encoded as JSON',
      lines(
        '{"attack":"","seq":0,"code":200,"timestamp":"2024-05-01T10:00:00.1Z","latency":1200000,"error":""}',
        '{"attack":"","seq":1,"code":200,"timestamp":"2024-05-01T10:00:01.1Z","latency":1100000,"error":""}',
      ),
      '0:1,1:1',
    ],
    [
      'Vegeta, encoded as CSV, which has no header',
      lines(
        '1714557600100000000,200,1200000,0,512,,aGk=,,0,GET,http://shop/,Q29udGVudA==',
        '1714557600600000000,0,30000000000,0,0,"Get ""http://shop/"": timeout",,,1,GET,http://shop/,',
        '1714557601100000000,200,1100000,0,512,,aGk=,,2,GET,http://shop/,Q29udGVudA==',
      ),
      '0:2,1:1',
    ],
    [
      'k6, --out json',
      lines(
        '{"metric":"http_reqs","type":"Metric","data":{"type":"counter"}}',
        k6('2024-05-01T10:00:00.1Z'),
        k6('2024-05-01T10:00:00.7Z'),
        '{"metric":"http_req_duration","type":"Point","data":{"time":"2024-05-01T10:00:00.7Z","value":81.4}}',
        k6('2024-05-01T10:00:02.1Z'),
      ),
      '0:2,1:0,2:1',
    ],
  ])('%s', (_, text, expected) => {
    expect(read(text).notices).toEqual(['Each line was counted as one request to calculate requests per second.'])
    expect(load(text)).toBe(expected)
  })
})
