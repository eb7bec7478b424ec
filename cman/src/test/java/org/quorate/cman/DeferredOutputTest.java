package org.quorate.cman;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DeferredOutputTest {
    private final DeferredOutput told = new DeferredOutput();
    private final ArrayList<String> heard = new ArrayList<>();

    @Test
    void keepsTheOrderAcrossWaits() {
        told.then(() -> heard.add("at once"));
        long first = told.hold();
        told.then(() -> heard.add("after the first"));
        long second = told.hold();
        told.then(() -> heard.add("after the second"));
        assertThat(heard).containsExactly("at once");
        told.release(first);
        assertThat(heard).containsExactly("at once", "after the first");
        told.then(() -> heard.add("last"));
        told.release(second);
        assertThat(heard).containsExactly("at once", "after the first", "after the second", "last");
    }

    @Test
    void aSubscriberThatArrivesDuringTheWaitHearsTheEpochOnce() {
        var subscribers = new ArrayList<>(List.of("dlmd"));
        long stored = told.hold();
        told.thenForEach(subscribers, heard::add);
        subscribers.add("fenced");
        told.then(() -> heard.add("fenced"));
        told.release(stored);
        assertThat(heard).containsExactly("dlmd", "fenced");
    }

    @Test
    void passesOverATicketThatComesAgain() {
        long first = told.hold();
        told.release(first);
        told.hold();
        told.then(() -> heard.add("held"));
        told.release(first);
        assertThat(heard).isEmpty();
    }
}
