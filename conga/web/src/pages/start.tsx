// The start page: from nothing to a first service. The draft says which steps are done, however they were done.
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { ImportButton } from '../forms/convert';
import { ClusterStep, FencingStep, ServiceStep } from '../forms/steps';
import { t } from '../i18n';
import { unfencedNodes } from '../model/start';
import { devicesOf, nameOf, nodesOf, servicesOf } from '../model/tree';
import { draft, draftRoot } from '../state/draft';
import { go, link } from '../state/router';
import { Button, Findings, Head, Icon, Note, Section } from '../ui/parts';
import { FenceTest } from './fencing';

function steps() {
  const root = draftRoot();
  const [nodes, services] = [nodesOf(root), servicesOf(root)];
  const fenced = nodes.length > 0 && !unfencedNodes(root).length;
  return [
    { title: t('Cluster and nodes'), page: 'nodes', Form: ClusterStep, made: nodes, done: nodes.length > 0 },
    { title: t('Fencing'), page: 'fencing', Form: FencingStep, made: devicesOf(root), done: fenced },
    { title: t('First service'), page: 'services', Form: ServiceStep, made: services, done: services.length > 0 },
  ];
}

const openStepAfter = (last: number) => steps().findIndex((step, index) => index > last && !step.done);

export function Start() {
  const [current, setCurrent] = useState(openStepAfter(-1));
  const list = useRef<HTMLOListElement>(null);
  useLayoutEffect(() => list.current!.querySelector('input')?.focus(), [current]);
  const advance = () => (openStepAfter(current) < 0 ? go(link('review')) : setCurrent(openStepAfter(current)));
  function fencingAction(done: boolean, index: number) {
    const devices = devicesOf(draftRoot()).map(nameOf);
    if (index === current) return <Button onClick={advance}>{t('Skip for now')}</Button>;
    if (done) return devices.length > 0 && <FenceTest devices={devices} />;
    return index < current && <Button onClick={() => setCurrent(index)}>{t('Set it up')}</Button>;
  }
  return (
    <>
      <Head
        title={t('Get started')}
        lead={t('Three steps lead to a first service. Nothing changes until you confirm the review.')}
      >
        {current === 0 && <ImportButton />}
        {current < 0 && (
          <a class="button primary" href={link('review')}>
            {t('Next: review')}
          </a>
        )}
      </Head>
      <div class="halves even">
        <ol class="steps" ref={list}>
          {steps().map(({ title, page, Form, made, done }, index) => (
            <li aria-current={index === current ? 'step' : undefined}>
              <div class="step">
                <span class={done ? 'number ok' : 'number'}>{done ? <Icon name="ok" /> : index + 1}</span>
                <h2>{title}</h2>
                {done && <a href={link(page)}>{made.map(nameOf).join(', ') || t('Watchdog')}</a>}
                <span class="push">{page === 'fencing' && fencingAction(done, index)}</span>
              </div>
              {index === current && <Form onDone={advance} />}
              {page === 'fencing' && index < current && !done && (
                <Note tone="warn">{t('Without fencing, no service fails over by itself.')}</Note>
              )}
            </li>
          ))}
        </ol>
        <Section title={t('Your draft so far')}>
          <div class="code so-far" tabIndex={0}>
            <ol>
              {draft
                .value!.text.trimEnd()
                .split('\n')
                .map((line, index) => (
                  <li data-n={index + 1}>
                    <i />
                    <code>{line}</code>
                  </li>
                ))}
            </ol>
          </div>
          {current !== 0 && <Findings items={draft.value!.findings.filter((one) => one.severity !== 'notice')} />}
        </Section>
      </div>
    </>
  );
}
