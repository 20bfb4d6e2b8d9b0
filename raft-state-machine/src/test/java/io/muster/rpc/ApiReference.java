package io.muster.rpc;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.ServiceDescriptorProto;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import java.util.List;
import java.util.stream.Collectors;

/** Writes a service's calls as a Markdown table, with their roles and comments. */
final class ApiReference {
    private ApiReference() {}

    /** @param service compiled with its source info */
    static String of(ServiceDescriptor service) {
        return "\n| call | role | meaning |\n|---|---|---|\n"
                + service.getMethods().stream().map(ApiReference::row).collect(Collectors.joining());
    }

    private static String row(MethodDescriptor method) {
        String fullName = method.getService().getFullName() + "/" + method.getName();
        String role = RoleInterceptor.requiredRole(fullName)
                + (LimitedAccess.of(fullName) == LimitedAccess.REFUSED ? "" : ", also limited");
        return "| " + method.getName() + " | " + role + " | " + comment(method).replace("|", "\\|") + " |\n";
    }

    private static String comment(MethodDescriptor method) {
        List<Integer> path = List.of(
                FileDescriptorProto.SERVICE_FIELD_NUMBER,
                method.getService().getIndex(),
                ServiceDescriptorProto.METHOD_FIELD_NUMBER,
                method.getIndex());
        return method.getFile().toProto().getSourceCodeInfo().getLocationList().stream()
                .filter(location -> location.getPathList().equals(path))
                .map(location -> location.getLeadingComments().strip().replaceAll("\\s+", " "))
                .collect(Collectors.joining());
    }
}
