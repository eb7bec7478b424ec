package org.quorate.tools.admin.service;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.agents.OcfName;
import org.quorate.config.edit.NewElement;
import org.quorate.config.placement.ServiceSettings;
import org.quorate.config.resource.HealthTarget;
import org.quorate.config.resource.StoppedResource;
import org.quorate.config.xml.Element;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.tools.admin.change.Draft;
import org.quorate.tools.admin.change.Names;
import org.quorate.tools.admin.change.WrongInput;

/** The edits of one service in a cluster.conf. */
public record ServiceDrafts(Draft file, String service) {
    private static final String ACTION = "action";
    private static final String[] DOMAINS = {"rm", "failoverdomains"};

    /** A place in the order of the start: right before a resource, or right after it. */
    record Place(String resource, boolean before) {}

    /** Creates the service if it is new, and adds the resources that it lacks. Without a place, they start last. */
    Draft add(ResourceWords words, Optional<Place> place) throws WrongInput {
        var draft = file.withSection("rm");
        if (draft.names().findService(service).isEmpty()) {
            var name = ServiceName.parse(service);
            if (!List.of(ServiceName.DEFAULT_TYPE, "vm").contains(name.type())) {
                throw new WrongInput("a service's name has no colon, unless it begins with service: or vm:");
            }
            var element = NewElement.of(name.type()).with("name", name.name());
            boolean restarts = words.settings().getOrDefault("recovery", "restart").startsWith("restart")
                    && !words.settings().containsKey("max_restarts");
            // Without a limit, a program that is broken on one node would be restarted there for ever.
            draft = draft.edited((edit, _) -> edit.append(Draft.section(edit, "rm"), !restarts ? element
                    : element.with("max_restarts", "2").with("restart_expire_time", "600")));
        }
        draft = new ServiceDrafts(draft, service).set(Optional.empty(), words.settings());
        var order = new StartOrder(draft, service).elements();
        int position = place.isEmpty() ? order.size() - 1
                : order.indexOf(use(draft.names(), place.get().resource())) - (place.get().before() ? 1 : 0);
        for (var resource : words.resources()) {
            boolean primary = resource.element().name().equals(ServiceSettings.PRIMARY);
            var start = new StartOrder(draft, service);
            int present = start.elements().stream().map(resource::matches).toList().indexOf(true);
            if (place.isPresent() && primary) {
                throw new WrongInput("the primary's part always starts last; leave out the word 'primary'");
            } else if (present < 0) {
                draft = primary ? draft.edited((edit, names) -> edit.append(names.service(service), resource.element()))
                        : start.insertAfter(position, resource.named(takenNames(draft)));
                position++;
            } else if (place.isPresent() && place.get().before() == (present > position)) {
                throw new WrongInput(service + " has that " + resource.element().name() + " at another place; remove"
                        + " it first, or use 'quorate config edit'");
            } else {
                position = Math.max(position, present);
            }
        }
        return draft;
    }

    private static Set<String> takenNames(Draft draft) throws WrongInput {
        return draft.names().root().children("rm").flatMap(ServiceDrafts::resources).map(ServiceDrafts::nameOf)
                .collect(Collectors.toSet());
    }

    /** Removes the service, or one resource. What is nested in a resource takes its place. */
    Draft remove(Optional<String> resource) throws WrongInput {
        if (resource.isEmpty()) {
            return withoutOwnDomain(file.edited((edit, names) -> edit.remove(names.service(service))));
        }
        return file.edited((edit, names) -> {
            var element = use(names, resource.get());
            var parent = Stream.concat(Stream.of(names.service(service)), resources(names.service(service)))
                    .filter(one -> one.children().contains(element)).findFirst().orElseThrow();
            element.children().stream().filter(child -> !child.name().equals(ACTION))
                    .forEach(child -> edit.insert(parent, parent.children().indexOf(element), edit, child));
        }).edited((edit, names) -> edit.remove(use(names, resource.get())));
    }

    /** Sets attributes of the service or of a resource. An empty value removes one. */
    public Draft set(Optional<String> resource, Map<String, String> settings) throws WrongInput {
        return file.edited((edit, names) -> {
            for (var setting : settings.entrySet()) {
                String key = setting.getKey();
                // A reference has the settings that any resource can have.
                var element = resource.isEmpty() ? names.service(service)
                        : key.startsWith("__") ? use(names, resource.get()) : definition(names, resource.get());
                if (setting.getValue().isEmpty()) {
                    edit.remove(element, key);
                } else {
                    edit.set(element, key, resource.isEmpty() && key.equals("depend")
                            ? withTypes(names, setting.getValue()) : setting.getValue());
                }
            }
        });
    }

    /** {@code depend} needs the type of each service, which people leave out. A name may contain blanks. */
    private static String withTypes(Names names, String services) throws WrongInput {
        var words = names.findService(services).isPresent() ? List.of(services)
                : List.of(services.strip().split("[,\\s]+"));
        if (services.contains(":") && words.stream().anyMatch(word -> names.findService(word).isEmpty())) {
            // The validator knows where such names end.
            return services;
        }
        var full = new ArrayList<String>();
        for (String word : words) {
            full.add(Names.nameOf(names.service(word)).text());
        }
        return String.join(" ", full);
    }

    /** Keeps one resource stopped while its service runs, or ends that. */
    Draft stopped(String resource, boolean stopped) throws WrongInput {
        return set(Optional.of(resource), Map.of(StoppedResource.ATTRIBUTE, stopped ? "1" : ""));
    }

    /** Whether a word that could name a node names a resource of the service instead. */
    boolean meansResource(String word) throws WrongInput {
        var names = file.names();
        return !names.nodes().contains(word) && resources(names.service(service))
                .anyMatch(one -> List.of(nameOf(one), one.name() + ":" + nameOf(one)).contains(word));
    }

    /** The name of a resource's element, such as {@code fs}. */
    String typeOf(String resource) throws WrongInput {
        return use(file.names(), resource).name();
    }

    /** Sets the interval of a resource's usual check. */
    Draft checkEvery(String resource, Duration interval) throws WrongInput {
        String seconds = Long.toString(interval.toSeconds());
        return file.edited((edit, names) -> {
            var element = definition(names, resource);
            String check = element.name().equals(OcfName.ELEMENT) ? "monitor" : "status";
            element.children(ACTION).filter(action -> action.attribute("name", "").equals(check)
                            && action.attribute("role").isEmpty()
                            && List.of("0", "*").contains(action.attribute("depth", "0"))).findFirst()
                    .ifPresentOrElse(action -> edit.set(action, "interval", seconds), () -> edit.append(element,
                            NewElement.of(ACTION).with("name", check).with("interval", seconds)));
        });
    }

    /** Sets the timeout of a resource's action. A virtual machine is its own resource. */
    Draft limit(String resource, ActionLimit limit) throws WrongInput {
        if (limit.action().equals("health")) {
            return set(Optional.of(resource), Map.of(HealthTarget.TIMEOUT, Long.toString(limit.seconds())));
        }
        return file.edited((edit, names) -> {
            var root = names.service(service);
            limit.writeTo(Names.nameOf(root).text().equals(resource) ? root : definition(names, resource), edit);
        });
    }

    /** Gives the service an ordered failover domain of its own with these nodes first, or ends that for none. */
    Draft prefer(List<String> nodes) throws WrongInput {
        var present = file.names().service(service).attribute("domain").filter(name -> !name.equals(ownDomain()));
        if (present.isPresent()) {
            throw new WrongInput(service + " has the failover domain " + present.get()
                    + ", which others may share; change it with 'quorate config edit'");
        }
        var draft = set(Optional.empty(), Map.of("domain", nodes.isEmpty() ? "" : ownDomain()));
        if (nodes.isEmpty()) {
            return withoutOwnDomain(draft);
        }
        var members = new ArrayList<NewElement>();
        for (String node : new LinkedHashSet<>(nodes)) {
            file.names().node(node);
            members.add(NewElement.of("failoverdomainnode").with("name", node)
                    .with("priority", Integer.toString(members.size() + 1)));
        }
        draft = draft.withSection(DOMAINS).edited((edit, names) -> {
            if (ownDomain(names).isEmpty()) {
                edit.append(Draft.section(edit, DOMAINS),
                        NewElement.of("failoverdomain").with("name", ownDomain()).with("ordered", "1"));
            }
        });
        return draft.edited((edit, names) -> ownDomain(names).orElseThrow().children().forEach(edit::remove))
                .edited((edit, names) -> members.forEach(one -> edit.append(ownDomain(names).orElseThrow(), one)));
    }

    private String ownDomain() {
        return ServiceName.parse(service).name() + "-preferred";
    }

    private Optional<Element> ownDomain(Names names) {
        return names.domains().filter(domain -> domain.attribute("name", "").equals(ownDomain())).findFirst();
    }

    private Draft withoutOwnDomain(Draft draft) throws WrongInput {
        return draft.edited((edit, names) -> ownDomain(names).filter(_ -> names.serviceElements()
                .noneMatch(one -> one.attribute("domain", "").equals(ownDomain()))).ifPresent(edit::remove));
    }

    /** The element in the service, by {@code NAME} or {@code TYPE:NAME}. */
    Element use(Names names, String resource) throws WrongInput {
        var all = resources(names.service(service)).toList();
        var found = all.stream().filter(one -> List.of(nameOf(one), one.name() + ":" + nameOf(one)).contains(resource))
                .toList();
        if (found.size() > 1) {
            throw new WrongInput(service + " has several resources " + resource + "; write TYPE:NAME, or use"
                    + " 'quorate config edit'");
        }
        if (found.isEmpty() && !resource.equals(service) && names.findService(resource).isPresent()) {
            throw new WrongInput(resource + " is a service, and no resource of " + service
                    + "; give one command for each service");
        }
        var known = resourceNames(names.service(service));
        return found.stream().findFirst().orElseThrow(() -> WrongInput.unknown("resource", resource, known,
                service + (known.isEmpty() ? " has none" : " has " + String.join(", ", known))));
    }

    /** The definitions of the service's resources of one type. */
    public List<Element> ofType(String type) throws WrongInput {
        var names = file.names();
        var found = new ArrayList<Element>();
        for (var use : resources(names.service(service)).filter(one -> one.name().equals(type)).toList()) {
            found.add(definition(names, type + ":" + nameOf(use)));
        }
        return found;
    }

    static List<String> resourceNames(Element service) {
        return resources(service).map(ServiceDrafts::nameOf).filter(name -> !name.isEmpty()).toList();
    }

    /** The resource that {@link #use} finds, or the shared resource to which that refers. */
    private Element definition(Names names, String resource) throws WrongInput {
        var use = use(names, resource);
        return names.root().children("rm").flatMap(rm -> rm.children("resources"))
                .flatMap(all -> all.children(use.name()))
                .filter(shared -> use.attribute("ref").equals(Optional.of(nameOf(shared)))).findFirst().orElse(use);
    }

    private static String nameOf(Element resource) {
        return StoppedResource.nameOf(resource);
    }

    private static Stream<Element> resources(Element parent) {
        return parent.children().stream().filter(child -> !child.name().equals(ACTION))
                .flatMap(child -> Stream.concat(Stream.of(child), resources(child)));
    }
}
