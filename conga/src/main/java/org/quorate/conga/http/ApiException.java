package org.quorate.conga.http;

/** A refused request: an HTTP status, a stable code for programs, and one line for people. */
public final class ApiException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int status;
    private final String code;

    public ApiException(int status, String code, String message) {
        super(message, null, false, false);
        this.status = status;
        this.code = code;
    }

    public static ApiException invalid(String message) {
        return new ApiException(400, "invalid", message);
    }

    public static ApiException notFound(String what) {
        return new ApiException(404, "not-found", "there is no " + what);
    }

    public static ApiException conflict(String message) {
        return new ApiException(409, "conflict", message);
    }

    /** Returns the value if all of it matches the pattern, and refuses it with the rule otherwise. */
    public static String require(String value, String pattern, String rule) {
        if (!value.matches(pattern)) {
            throw invalid(rule);
        }
        return value;
    }

    public int status() {
        return status;
    }

    public String code() {
        return code;
    }
}
