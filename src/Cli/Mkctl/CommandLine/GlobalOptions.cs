using System.CommandLine;
using Microkernel.Cli.Connection;
using Microkernel.Cli.Output;

namespace Microkernel.Cli.CommandLine;

/// <summary>The options that every command has.</summary>
internal sealed class GlobalOptions
{
    /// <summary>Gets the servers to call.</summary>
    public Option<string[]> Server { get; } = new("--server")
    {
        Description =
            "Comma-separated list of cores to try in turn: unix:///PATH, HOST or HOST:PORT. Default: "
            + "unix:///run/microkernel/core.sock.",
        HelpName = "ADDRESS",
        Recursive = true,
    };

    /// <summary>Gets the context to take the servers from.</summary>
    public Option<string?> Context { get; } = new("--context")
    {
        Description =
            "Saved connection from ~/.config/mkctl/config.yaml. Default: MKCTL_CONTEXT, which may also list "
            + "servers.",
        HelpName = "NAME",
        Recursive = true,
    };

    /// <summary>Gets the file of trusted authorities.</summary>
    public Option<string?> Ca { get; } = FileOption("--ca", "MKCTL_CA",
        "CA certificates for verifying the servers, in PEM");

    /// <summary>Gets the file of the user's certificate.</summary>
    public Option<string?> Cert { get; } = FileOption("--cert", "MKCTL_CERT", "Client certificate, in PEM");

    /// <summary>Gets the file of its key.</summary>
    public Option<string?> Key { get; } = FileOption("--key", "MKCTL_KEY",
        "Private key of the client certificate, in PEM");

    /// <summary>Gets whether there is no TLS.</summary>
    public Option<bool> Insecure { get; } = new("--insecure")
    {
        Description =
            "Connect without TLS, to a cluster that has 'insecure: true'. MKCTL_INSECURE=1 does the same. A token "
            + "in MKCTL_TOKEN is then not sent.",
        Recursive = true,
    };

    /// <summary>Gets the form of the result.</summary>
    public Option<OutputFormat> Output { get; } = OptionValues.Format("--output", "-o");

    /// <summary>Gets how long the command may take.</summary>
    public Option<TimeSpan?> Timeout { get; } = CreateTimeout();

    /// <summary>Gets whether colour is forbidden.</summary>
    public Option<bool> NoColor { get; } = new("--no-color")
    {
        Description = "Never use colour; the same as NO_COLOR=1.",
        Recursive = true,
    };

    /// <summary>Adds all to the root.</summary>
    public void AddTo(RootCommand root)
    {
        root.Add(Server);
        root.Add(Context);
        root.Add(Ca);
        root.Add(Cert);
        root.Add(Key);
        root.Add(Insecure);
        root.Add(Output);
        root.Add(Timeout);
        root.Add(NoColor);
    }

    /// <summary>Returns what the command line and, behind it, the environment say of certificates.</summary>
    public ClientCredentials Credentials(ParseResult arguments, Func<string, string?> environment) =>
        new ClientCredentials(
            arguments.GetValue(Ca), arguments.GetValue(Cert), arguments.GetValue(Key), null,
            arguments.GetValue(Insecure)).Or(new ClientCredentials(
                environment("MKCTL_CA"), environment("MKCTL_CERT"), environment("MKCTL_KEY"),
                environment("MKCTL_TOKEN"),
                environment("MKCTL_INSECURE") == "1"));

    private static Option<string?> FileOption(string name, string variable, string description) => new(name)
    {
        Description =
            $"{description}. Default: {variable}, the context, or the file that 'mkctl init' created on this host.",
        HelpName = "FILE",
        Recursive = true,
    };

    private static Option<TimeSpan?> CreateTimeout()
    {
        var option = OptionValues.Duration(
            "--timeout",
            "How long to wait for an answer, such as 500ms or 2m. Default: 30s, but 5m for 'fence' and 10m for "
            + "'node remove'.");
        option.Recursive = true;
        return option;
    }
}
