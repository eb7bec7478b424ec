package org.quorate.rgmanager.core.worker;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.api.rgmanager.ServiceResult;
import org.quorate.rgmanager.core.request.RequestStep.Answer;

/** How the answer of a member that was asked to start a service counts. Only a failure has the next member asked. */
class RemoteStartTest {
    @ParameterizedTest(name = "{0} counts as {1}")
    @CsvSource({"NO_NODE, FAILURE", "NO_QUORUM, FAILURE", "TRY_AGAIN, FAILURE", "EXCLUSIVE, FAILURE",
        "RUNNING, RUNNING", "FROZEN, FROZEN", "SUCCESS, SUCCESS"})
    void aMemberThatCouldNotStartItHasRefused(ServiceResult answered, ServiceResult counted) {
        assertThat(StepRunner.sure(new Answer(answered, 0, "")).result()).isEqualTo(counted);
    }
}
