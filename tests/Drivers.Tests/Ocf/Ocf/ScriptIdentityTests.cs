using Google.Protobuf;
using Microkernel.Driver.V1;
using Microkernel.Model.Agents;

namespace Microkernel.Drivers.Ocf.Tests.Ocf;

public sealed class ScriptIdentityTests : IDisposable
{
    private const string ReadsName = "pid=/run/$OCF_RESOURCE_INSTANCE", IgnoresName = "pid=/run/daemon";

    private readonly TestFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData(ReadsName, true, "config=/etc/a", "config=/etc//a/ port=2", true)]
    [InlineData(ReadsName, true, "config=/etc/a", "config=/etc/b", false)]
    [InlineData(ReadsName, true, "port=1", "port=1", false)]
    [InlineData(ReadsName, false, "config=/etc/a", "config=/etc/a", false)]
    [InlineData(IgnoresName, true, "config=/etc/default", "port=1", true)]
    [InlineData(IgnoresName, false, "port=1", "port=1", true)]
    [InlineData(IgnoresName, false, "port=1", "port=2", false)]
    [InlineData("exec other \"$@\"", false, "port=1", "port=1", false)]
    [InlineData("sed \"s/a/exec $@/\"", false, "port=1", "port=1", true)]
    [InlineData(ReadsName, true, "config=/run/a", "config=/var/run/a", true)]
    public void Resources_OfOneAgent_AreOneServiceByWhatTheAgentReads(
        string script, bool isUnique, string one, string other, bool areOne)
    {
        var config = new Parameter { Name = "config", Unique = isUnique, DefaultValue = "/etc/default" };
        var traits = ScriptIdentity.OfOcfAgent(new() { Name = "ocf:site:a", Parameters = { config } }, Write(script));

        Assert.Equal(areOne, IdentityOf(traits, one) is { } service && service == IdentityOf(traits, other));
    }

    [Theory]
    [InlineData("echo \"usage: $0 start\"", true)]
    [InlineData("NAME=$(basename \"$0\")", false)]
    [InlineData("NAME=${0##*/}", false)]
    public void Link_ToAnInitScript_IsAnAliasUnlessTheScriptReadsItsName(string script, bool isAlias)
    {
        var target = Write(script);
        var link = File.CreateSymbolicLink(Path.Combine(_folder.Path, "link"), "script").FullName;

        Assert.Equal(isAlias ? $"lsb:{target}" : "", ScriptIdentity.OfInitScript(link).AliasOf);
    }

    private static string? IdentityOf(AgentTraits traits, string parameters) => ServiceIdentity.Of(
        new()
        {
            Agent = "ocf:site:a",
            Parameters = { parameters.Split(' ').Select(one => one.Split('=')).ToDictionary(p => p[0], p => p[1]) },
        },
        new(new Dictionary<string, V1.AgentTraitsInfo>
        {
            ["ocf:site:a"] = V1.AgentTraitsInfo.Parser.ParseFrom(traits.ToByteString()),
        }));

    private string Write(string script)
    {
        var path = Path.Combine(_folder.Path, "script");
        File.WriteAllText(path, $"#!/bin/sh\n{script}\n");
        return path;
    }
}
