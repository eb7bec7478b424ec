// The Chinese texts of all subjects, loaded as one file.
import pages from './console.json';
import findings from './findings.json';
import forms from './forms.json';
import labels from './labels.json';
import problems from './problems.json';
import whatIf from './what-if.json';

export default { ...pages, ...findings, ...forms, ...labels, ...problems, ...whatIf };
