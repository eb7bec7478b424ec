// The Chinese texts of all subjects, loaded as one file.
import activity from './activity.json';
import pages from './console.json';
import drills from './drills.json';
import findings from './findings.json';
import forms from './forms.json';
import labels from './labels.json';
import losses from './losses.json';
import problems from './problems.json';
import whatIf from './what-if.json';

export default {
  ...pages,
  ...activity,
  ...drills,
  ...findings,
  ...forms,
  ...labels,
  ...losses,
  ...problems,
  ...whatIf,
};
