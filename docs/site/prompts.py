"""A hook of MkDocs that marks the prompts and the output in blocks of commands, so that only the commands are copied."""

import html
import re

BLOCK = re.compile(r'<div class="highlight"><pre><span></span><code>([^<]*)</code>')
PROMPT = re.compile(r"([a-z0-9]+# )(.*)", re.DOTALL)


def marked(block: re.Match[str]) -> str:
    prompts, lines = set(), []
    in_document = continued = False
    for line in block[1].splitlines(keepends=True):
        text = html.unescape(line).rstrip()
        prompt = PROMPT.fullmatch(line)
        if in_document or continued:
            lines.append(line)
        elif prompt:
            prompts.add(prompt[1])
            lines.append(f'<span class="prompt">{prompt[1]}</span>{prompt[2]}')
        else:
            lines.append(f'<span class="output">{line}</span>')
            continue
        in_document = text != "END" if in_document else "<<'END'" in text
        continued = text.endswith(("\\", "&&"))
    if not prompts:
        return block[0]
    # Pasted into one shell, the commands of several machines would all run there.
    kind = "highlight several-machines" if len(prompts) > 1 else "highlight"
    return f'<div class="{kind}"><pre><span></span><code>{"".join(lines)}</code>'


def on_page_content(content: str, **_) -> str:
    return BLOCK.sub(marked, content)
