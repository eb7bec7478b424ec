package org.quorate.conga.config;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import org.quorate.config.validation.ClusterValidation;
import org.quorate.config.xml.Problem;
import org.quorate.conga.http.ApiException;

/** A problem of a cluster.conf. The severity is {@code error}, {@code warning} or {@code notice}. */
public record Finding(int line, int column, String severity, String what, String remedy, String code) {
    private static final int MOST = 200;

    /** The findings of a validation, errors first. */
    public static List<Finding> of(ClusterValidation validation) {
        return validation.problems().stream().sorted(Comparator.comparing(Problem::severity)).limit(MOST)
                .map(one -> new Finding(one.at().line(), one.at().column(),
                        one.severity().name().toLowerCase(Locale.ROOT), one.what(), one.remedy(), one.code())).toList();
    }

    /** Refuses a configuration that has an error. */
    public static void requireNoError(List<Finding> findings) {
        findings.stream().filter(one -> one.severity.equals("error")).findFirst().ifPresent(one -> {
            throw new ApiException(422, "validation-failed",
                    "cluster.conf:" + one.line + ": " + one.what + "; " + one.remedy);
        });
    }
}
