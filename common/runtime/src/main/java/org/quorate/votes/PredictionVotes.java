package org.quorate.votes;

/** cmand's count of a supposed cluster's votes. */
public record PredictionVotes(boolean quorate, int present, int needed) {}
