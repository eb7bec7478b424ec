// The Chinese texts of all subjects, loaded as one file.
import pages from './console.json';
import forms from './forms.json';
import problems from './problems.json';
import whatIf from './what-if.json';

export default { ...pages, ...forms, ...problems, ...whatIf };
