package org.quorate.conga.http;

import java.util.List;
import java.util.Optional;

/** The documentation of a route, filled in where the route is added. An array type stands for a list. */
public final class RouteDescription {
    String summary = "";
    Optional<Class<?>> request = Optional.empty();
    Class<?> response = Object.class;
    List<String> mediaTypes = List.of("application/json");
    List<String> query = List.of();

    RouteDescription() {}

    public RouteDescription summary(String text) {
        summary = text;
        return this;
    }

    public RouteDescription takes(Class<? extends Record> body) {
        request = Optional.of(body);
        return this;
    }

    public RouteDescription query(String... parameters) {
        query = List.of(parameters);
        return this;
    }

    public void returns(Class<?> body) {
        response = body;
    }

    public void returnsText(String... types) {
        response = String.class;
        mediaTypes = List.of(types);
    }
}
