// Finds English on a Chinese page, even if it is shown only for a moment.
import { page } from './browser.mjs';

/** Runs in the page. Names of products begin with capitals, and names from the XML stand alone or in <code>. */
function watch() {
  const phrase = /\b[A-Za-z]+ [a-z]{2,}(?![\w/.:=-]*[\d_/=])/;
  function scan() {
    if (document.documentElement.lang !== 'zh') return;
    for (const element of document.querySelectorAll('#app *:not(code)')) {
      const own = [...element.childNodes].map((node) => (node.nodeType === Node.TEXT_NODE ? node.data : '|')).join('');
      for (const text of [own, element.placeholder, element.title])
        if (phrase.test(text ?? '')) window.foundEnglish(text);
    }
    for (const { textContent } of document.querySelectorAll(
      'label[for], legend, h2, main button, dialog button, .help, .options label',
    ))
      if (/[a-z]/i.test(textContent) && !/\p{Script=Han}/u.test(textContent)) window.foundEnglish(textContent);
  }
  new MutationObserver(scan).observe(document, { subtree: true, childList: true, characterData: true });
}

/** Returns the set that collects it. */
export async function watchForEnglish() {
  const found = new Set();
  await page.exposeFunction('foundEnglish', (text) => void found.add(text));
  await page.addInitScript(watch);
  return found;
}
