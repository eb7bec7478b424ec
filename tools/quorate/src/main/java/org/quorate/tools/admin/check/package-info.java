/** {@code quorate check}: shows the judgement of {@code org.quorate.health}, and adds none of its own. */
package org.quorate.tools.admin.check;
