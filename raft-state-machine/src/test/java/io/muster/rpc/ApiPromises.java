package io.muster.rpc;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.DescriptorProtos.MethodDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.GenericDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * What a client may rely on, on the wire and in generated code, one line each. A compatible change only adds lines. Of imported files, only
 * the types that the API uses count.
 */
final class ApiPromises {
    private final Set<String> lines = new TreeSet<>();

    private ApiPromises(FileDescriptor file) {
        add("package %s", file.getPackage());
        file.getServices().forEach(service -> service.getMethods().forEach(this::addMethod));
        file.getMessageTypes().forEach(this::addMessage);
        file.getEnumTypes().forEach(this::addEnum);
    }

    /** The promises of the released file that the current one does not keep. */
    static Set<String> broken(FileDescriptor released, FileDescriptor current) {
        Set<String> broken = new ApiPromises(released).lines;
        broken.removeAll(new ApiPromises(current).lines);
        return broken;
    }

    /** The last file of a set as protoc writes it with {@code --include_imports}. */
    static FileDescriptor link(FileDescriptorSet set) throws DescriptorValidationException {
        Map<String, FileDescriptor> files = new HashMap<>();
        for (FileDescriptorProto file : set.getFileList()) {
            FileDescriptor[] imports =
                    file.getDependencyList().stream().map(files::get).toArray(FileDescriptor[]::new);
            files.put(file.getName(), FileDescriptor.buildFrom(file, imports));
        }
        return files.get(set.getFile(set.getFileCount() - 1).getName());
    }

    private void addMethod(MethodDescriptor method) {
        String name = method.getService().getName() + "." + method.getName();
        MethodDescriptorProto proto = method.toProto();
        add("rpc %s takes %s%s", name, proto.getClientStreaming() ? "stream " : "", proto.getInputType());
        add("rpc %s returns %s%s", name, proto.getServerStreaming() ? "stream " : "", proto.getOutputType());
        if (proto.getOptions().hasIdempotencyLevel()) {
            add("rpc %s is %s", name, proto.getOptions().getIdempotencyLevel());
        }
        addMessage(method.getInputType());
        addMessage(method.getOutputType());
    }

    private void addMessage(Descriptor message) {
        String name = javaName(message);
        if (!lines.add("message " + name + " is " + message.getFullName())) {
            return;
        }
        for (FieldDescriptor field : message.getFields()) {
            // An optional field has a oneof of its own.
            String oneof = field.getContainingOneof() == null
                    ? ""
                    : " in " + field.getContainingOneof().getName();
            FieldDescriptorProto proto = field.toProto();
            String type = proto.getLabel() + " " + proto.getType() + proto.getTypeName();
            add("field %s.%s = %d is %s%s", name, field.getName(), field.getNumber(), type, oneof);
            if (field.getType() == FieldDescriptor.Type.MESSAGE) {
                addMessage(field.getMessageType());
            } else if (field.getType() == FieldDescriptor.Type.ENUM) {
                addEnum(field.getEnumType());
            }
        }
        for (DescriptorProto.ReservedRange range : message.toProto().getReservedRangeList()) {
            for (int number = range.getStart(); number < range.getEnd(); number++) {
                add("reserved %s %d", name, number);
            }
        }
        message.getNestedTypes().forEach(this::addMessage);
        message.getEnumTypes().forEach(this::addEnum);
    }

    private void addEnum(EnumDescriptor type) {
        type.getValues().forEach(value -> add("value %s.%s = %d", javaName(type), value.getName(), value.getNumber()));
    }

    /** The name of the generated class within its package, which is a promise of its own. */
    private String javaName(GenericDescriptor type) {
        FileDescriptor file = type.getFile();
        String outer = file.getOptions().getJavaOuterClassname();
        add("java class %s.%s", file.getOptions().getJavaPackage(), outer);
        add("java_multiple_files of %s %s", outer, file.getOptions().getJavaMultipleFiles());
        return outer + type.getFullName().substring(file.getPackage().length());
    }

    private void add(String format, Object... values) {
        lines.add(format.formatted(values));
    }
}
