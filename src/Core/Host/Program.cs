using System.CommandLine;
using Microkernel.Api.Configuration;
using Microkernel.Core.Configuration;
using Microkernel.Core.Hosting;
using Microkernel.Core.Restoring;
using Microkernel.Security.Tls;

var file = new Option<string?>("--config")
{
    Description = "YAML file with these settings, 'name: value'.",
    Recursive = true,
};
var check = new Option<bool>("--" + CoreProgram.CheckOption)
{
    Description =
        "Only validate the settings. Exits with 0 if they are usable, and otherwise prints the problem and exits "
        + "with 2.",
};
var root = new RootCommand(
    "The core of a Microkernel cluster node. Each setting can be given in the file, in the "
    + "environment or as a flag. Flags override the environment, which overrides the file. Paths must be absolute. "
    + "To apply a change, run 'microkerneld --config FILE --check' and restart the core, one node at a time; "
    + "resources keep running.") { file, check };
var flags = new Dictionary<CoreSetting, Option<string?>>();
foreach (var setting in CoreSettings.All)
{
    var fallback = setting.Default switch
    {
        null => "Required.",
        "" => "Not set by default.",
        var value => $"Default: {value}.",
    };
    flags[setting] = new Option<string?>("--" + setting.Name)
    {
        Description = $"{setting.Description} {fallback} Environment: {setting.EnvironmentVariable}.",
        Recursive = true,
    };
    root.Add(flags[setting]);
}

root.Add(new RestoreCommand(Sources));
root.Add(new AddKeysCommand(Sources) { Hidden = true });
root.Add(new VerifyCommand(Sources) { Hidden = true });
root.SetAction(async (parsed, ct) =>
{
    try
    {
        if (parsed.GetValue(check))
        {
            Load(parsed);
            Console.WriteLine($"{CoreProgram.Name} {NodeIdentityFactory.Version}: the settings can be used");
            return 0;
        }
        ProcessHardening.Apply(alsoChildren: true);
        if (!Load(parsed).MayNeedSystemAuthorities)
        {
            SystemAuthorities.IgnoreAndRestoreEnvironment();
        }

        var (exitCode, successor) = await CoreHost.RunAsync(() => Load(parsed), ct);
        if (successor is null)
        {
            return exitCode;
        }

        var reason = ProgramReplacement.Execute(successor, Environment.GetCommandLineArgs()[1..]);
        await Console.Error.WriteLineAsync(
            $"microkerneld: {successor} cannot be started: {reason}", CancellationToken.None);
        return ProgramReplacement.FailedExitCode;
    }
    catch (CoreOptionsException e)
    {
        await Console.Error.WriteLineAsync($"microkerneld: {e.Message}", CancellationToken.None);
        return 2;
    }
    catch (Exception e) when (e is IOException or UnauthorizedAccessException)
    {
        // A disk that is full or read-only, a port that is taken: the message has the cause.
        await Console.Error.WriteLineAsync($"microkerneld: {e.Message}", CancellationToken.None);
        return 1;
    }
});
return await root.Parse(args).InvokeAsync();

CoreOptions Load(ParseResult parsed) => Sources(parsed).Load();

SettingSources Sources(ParseResult parsed)
{
    var given = flags.Where(pair => parsed.GetValue(pair.Value) is not null)
        .ToDictionary(pair => pair.Key.Name, pair => parsed.GetValue(pair.Value)!);
    return new SettingSources(parsed.GetValue(file), given);
}
