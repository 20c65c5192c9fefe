using System.CommandLine;
using Microsoft.Extensions.Logging;

namespace Microkernel.Driver;

/// <summary>The options that every driver has.</summary>
internal sealed class DriverArguments
{
    private readonly Option<string> _directory = new("--driver-dir")
    {
        Description = "Folder that the core watches; the driver serves on DIR/NAME/INSTANCE.sock.",
        HelpName = "DIR",
        DefaultValueFactory = _ => new DriverHostOptions().DriverDirectory,
    };

    private readonly Option<string?> _instance = new("--instance")
    {
        Description = "Name of this instance; random by default. An old and a new one run side by side for a swap.",
        HelpName = "ID",
    };

    private readonly Option<double> _drain = new("--drain-timeout")
    {
        Description = "Seconds to wait for running operations after SIGTERM.",
        HelpName = "SECONDS",
        DefaultValueFactory = _ => new DriverHostOptions().DrainTimeout.TotalSeconds,
    };

    private readonly Option<LogLevel> _logLevel = new("--log-level")
    {
        Description = "Minimum severity of log messages.",
        HelpName = "trace|debug|information|warning|error",
        DefaultValueFactory = _ => new DriverHostOptions().LogLevel,
    };

    public void AddTo(Command command)
    {
        command.Options.Add(_logLevel);
        command.Options.Add(_directory);
        command.Options.Add(_instance);
        command.Options.Add(_drain);
    }

    /// <summary>What a command line lacks to start the same instance again.</summary>
    public string[] ToStay(string instance, ParseResult parsed) =>
        parsed.GetValue(_instance) is null ? [_instance.Name, instance] : [];

    public DriverHostOptions Read(ParseResult parsed)
    {
        var drain = parsed.GetValue(_drain);
        var defaults = new DriverHostOptions();
        return new DriverHostOptions
        {
            DriverDirectory = parsed.GetRequiredValue(_directory),
            LogLevel = parsed.GetValue(_logLevel),
            Instance = parsed.GetValue(_instance) ?? defaults.Instance,
            // What is not a number of seconds at all is refused with the rest.
            DrainTimeout = double.IsFinite(drain) && Math.Abs(drain) < 1e9
                ? TimeSpan.FromSeconds(drain)
                : TimeSpan.MinValue,
        };
    }
}
