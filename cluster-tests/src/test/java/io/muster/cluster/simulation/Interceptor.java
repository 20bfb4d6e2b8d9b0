package io.muster.cluster.simulation;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;

/** Stands between the product and one of its interfaces. */
public interface Interceptor {
    /** @param call runs the product's method */
    Object around(String method, Object[] arguments, Call call) throws Throwable;

    interface Call {
        Object proceed() throws Throwable;
    }

    static <T> T wrap(Class<T> type, T target, Interceptor interceptor) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) -> interceptor.around(method.getName(), arguments, () -> {
                    try {
                        return method.invoke(target, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                })));
    }
}
