/** The interface by which predictions run cmand's voting rules, so that cmand need not know predictions. */
package org.quorate.votes;
