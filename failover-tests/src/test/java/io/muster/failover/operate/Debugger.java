package io.muster.failover.operate;

import com.sun.jdi.Bootstrap;
import com.sun.jdi.ReferenceType;
import com.sun.jdi.StackFrame;
import com.sun.jdi.VMDisconnectedException;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.connect.AttachingConnector;
import com.sun.jdi.connect.Connector;
import com.sun.jdi.connect.IllegalConnectorArgumentsException;
import com.sun.jdi.event.ClassPrepareEvent;
import com.sun.jdi.event.Event;
import com.sun.jdi.event.EventSet;
import com.sun.jdi.event.LocatableEvent;
import com.sun.jdi.request.ClassPrepareRequest;
import com.sun.jdi.request.EventRequest;
import com.sun.jdi.request.StepRequest;
import io.muster.node.Await;

import java.io.IOException;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertNotNull;

/** A debugger with one breakpoint, which uses JDI as an IDE does. */
final class Debugger implements AutoCloseable
{
    private VirtualMachine machine;
    private String method;
    private int policy;
    private EventSet held;
    private LocatableEvent stop;

    Debugger(final int port)
    {
        final AttachingConnector connector = Bootstrap.virtualMachineManager().attachingConnectors().stream()
            .filter((it) -> it.transport().name().equals("dt_socket")).findFirst().orElseThrow();
        final Map<String, Connector.Argument> arguments = connector.defaultArguments();
        arguments.get("hostname").setValue("127.0.0.1");
        arguments.get("port").setValue("" + port);
        Await.until(DevProject.ENDS_S, () -> "a JVM listens at port " + port, () ->
        {
            try
            {
                machine = connector.attach(arguments);
                return true;
            }
            catch (final IOException notYet)
            {
                return false;
            }
            catch (final IllegalConnectorArgumentsException ex)
            {
                throw new IllegalStateException(ex);
            }
        });
    }

    void suspendAll()
    {
        machine.suspend();
    }

    /** @param suspendPolicy of {@link EventRequest}. */
    Debugger breakAt(final String type, final String name, final int suspendPolicy)
    {
        method = name;
        policy = suspendPolicy;
        final ClassPrepareRequest later = machine.eventRequestManager().createClassPrepareRequest();
        later.addClassFilter(type);
        later.enable();
        machine.classesByName(type).stream().filter(ReferenceType::isPrepared).forEach(this::addBreakpoint);
        return this;
    }

    private void addBreakpoint(final ReferenceType type)
    {
        enable(machine.eventRequestManager().createBreakpointRequest(type.methodsByName(method).get(0).location()));
    }

    private void enable(final EventRequest request)
    {
        request.setSuspendPolicy(policy);
        request.enable();
    }

    /** Waits until a thread has stopped. */
    Debugger awaitStop() throws InterruptedException
    {
        for (stop = null; stop == null;)
        {
            held = machine.eventQueue().remove(TimeUnit.SECONDS.toMillis(DevProject.ENDS_S));
            assertNotNull(held, "no stop in " + method);
            for (final Event event : held)
            {
                stop = event instanceof LocatableEvent found ? found : stop;
                if (event instanceof ClassPrepareEvent prepared)
                {
                    addBreakpoint(prepared.referenceType());
                }
            }
            if (stop == null)
            {
                held.resume();
            }
        }
        machine.eventRequestManager().deleteAllBreakpoints();
        return this;
    }

    /** Runs to the next line. */
    void step() throws InterruptedException
    {
        final StepRequest request = machine.eventRequestManager()
            .createStepRequest(stop.thread(), StepRequest.STEP_LINE, StepRequest.STEP_INTO);
        enable(request);
        held.resume();
        awaitStop();
        machine.eventRequestManager().deleteEventRequest(request);
    }

    String variable(final String name) throws Exception
    {
        final StackFrame frame = stop.thread().frame(0);
        return frame.getValue(frame.visibleVariableByName(name)).toString();
    }

    /** Detaches, and so lets all threads go on. */
    @Override
    public void close()
    {
        try
        {
            machine.dispose();
        }
        catch (final VMDisconnectedException hasEnded)
        {
            // A replay may end before its JVM has replied.
        }
    }
}
