package org.quorate.tools.core;

import java.time.Duration;
import java.util.List;

/** An effect of a {@link ResetStep}. In each list of effects, the last one and no other is a {@link Request}. */
public sealed interface ResetEffect {
    /** An effect that is answered by an event, or that ends the step. */
    sealed interface Request extends ResetEffect {}

    /** An effect that has no answer. */
    sealed interface Action extends ResetEffect {}

    /** The things that can be read, each with an event of its own. */
    enum Subject { HEALTH, NODES, MEMBERS }

    /** Reads something once. */
    record Read(Subject subject) implements Request {}

    /** Reads something again and again, while the answer is {@link KeepWaiting} and the limit has not passed. */
    record Await(Subject subject, Duration limit) implements Request {}

    /** Goes on with the present {@link Await}. */
    record KeepWaiting(String missing) implements Request {}

    /** Predicts the loss of the node. */
    record Predict() implements Request {}

    /** Has fenced leave the node, and these other members, to this step until the {@link Release}. */
    record Claim(List<String> bystanders) implements Request {}

    /** Runs the fence method. */
    record RunMethod() implements Request {}

    /** Orders the node to stop feeding its watchdog. */
    record Starve() implements Request {}

    /** Asks the node whether its watchdog device has fired. */
    record AskWatchdog() implements Request {}

    /** Ends the step as passed. */
    record Pass() implements Request {}

    /** Ends the step as failed, with a {@link Release}. */
    record Fail(String why) implements Request {}

    /** Leaves the step to another member. */
    record HandOver(String why) implements Request {}

    /** Stores that the step begins, with the {@link Boots#mark}. */
    record Begin(String mark) implements Action {}

    /** Stores a remark that outlives this node. */
    record StoreRemark(String remark) implements Action {}

    /** Puts an abort off until the {@link Release}. */
    record DeferAborts() implements Action {}

    /** Orders the node to reboot. */
    record OrderReboot() implements Action {}

    /** Ends the claim on the node. After a success, fenced lets the cluster give the node's services away. */
    record TellFenced(boolean success) implements Action {}

    /** Reports how long the method took, for the head start in a fence race. */
    record ReportTime() implements Action {}

    /** Gives up all claims, and allows aborts again. */
    record Release() implements Action {}

    /** Adds a line to the timeline. */
    record Note(String line) implements Action {}

    /** Records that this way of fencing works. */
    record RecordProof() implements Action {}

    /** Has the node probed, and fails the step if it runs a copy of a service. */
    record RequireNoCopy() implements Action {}
}
