using Microkernel.Driver;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Ocf.Tests;

/// <summary>The OCF driver in this process, active, and the requests that the tests make of it.</summary>
public static class OcfDriver
{
    private static int _operations, _drivers;

    public static async Task<TestDriver> StartAsync(
        string ocfRoot = "/usr/lib/ocf", string initDirectory = "/etc/init.d", string? stateDirectory = null,
        string systemdDirectory = "/run/systemd/system", string systemBus = "unix:path=/run/dbus/system_bus_socket")
    {
        // Tests run side by side, and most name their resource alike.
        var state = stateDirectory
            ?? Path.Combine(
                Path.GetTempPath(), "microkernel-ocf-tests",
                $"{Environment.ProcessId}-{Interlocked.Increment(ref _drivers)}");
        FailureWatch? watch = null;
        SystemdAgentClass? units = null;
        var driver = await TestDriver.StartAsync(builder => builder
            .AddResources(setup => new OcfAgentClass(
                ocfRoot, new ClusterFolder(state, setup.State, setup.Session), Watch(setup)))
            .AddResources(setup => new LsbAgentClass(initDirectory, Watch(setup), Units(setup)))
            .AddResources(Units)
            .AddResources(setup => new ServiceAgentClass(
                new LsbAgentClass(initDirectory, Watch(setup), Units(setup)), Units(setup))));
        await driver.GreetAsync();
        await driver.ActivateAsync(1);
        return driver;

        SystemdAgentClass Units(DriverSetup setup) =>
            units ??= new(systemdDirectory, new SystemdBus(systemBus), Watch(setup), state, setup.Session, etc: state);

        FailureWatch Watch(DriverSetup setup) =>
            watch ??= new(Path.Combine(state, "daemons"), new SystemdBus(systemBus), setup);
    }

    /// <summary>Makes a request with an operation id of its own.</summary>
    public static ExecuteRequest Request(
        string agent, ResourceAction action, params (string Name, string Value)[] parameters)
    {
        var request = TestDriver.Request($"op{Interlocked.Increment(ref _operations)}");
        // The scripts that other tests run meanwhile carry the usual name, and would count as what a unit has left.
        request.Resource = agent.StartsWith("systemd:", StringComparison.Ordinal) ? "unit" : request.Resource;
        request.Agent = agent;
        request.Action = action;
        foreach (var (name, value) in parameters)
        {
            request.Parameters.Add(name, value);
        }

        return request;
    }

    public static async Task<ExecuteResponse> ActAsync(
        this TestDriver driver, string agent, ResourceAction action, params (string Name, string Value)[] parameters) =>
        await driver.Resources.ExecuteAsync(
            Request(agent, action, parameters), cancellationToken: TestContext.Current.CancellationToken);
}
