using System.Text.Json;
using System.Text.Json.Nodes;
using Etcdserverpb;
using Google.Protobuf;
using Grpc.Core;
using Microkernel.Driver;
using Microkernel.V1;

namespace Microkernel.EtcdGateway.Patroni;

/// <summary>
/// Keeps a database's File NAME-settings equal to Patroni's dynamic settings. Whichever has changed since they last
/// agreed is copied to the other, and the File wins over patronictl.
/// </summary>
internal sealed class DeclaredSettings(string database, CoreLink core)
{
    public const string AgreedKey = "declared";

    private const string Label = "postgres";

    /// <summary>A pause is no setting, and without the others Patroni would drop replication slots.</summary>
    private static readonly string[] Undeclared = ["pause", "ignore_slots", "member_slots_ttl"];

    private static readonly string[] Numbers = ["ttl", "loop_wait", "retry_timeout", "maximum_lag_on_failover"];

    private string FileName => $"{database}-settings";

    private ObjectService.ObjectServiceClient Objects => new(core.Channel);

    /// <summary>Returns what Patroni and the File are to have; each is null if it stays as it is.</summary>
    /// <exception cref="FormatException">The File has a mistake.</exception>
    public static (JsonObject Agreed, JsonObject? Config, string? Text) Merge(
        JsonObject config, JsonObject? agreed, string? text)
    {
        var used = Declarable(config);
        var declared = text is null ? null : Declarable(SettingsText.Read(text));
        if (JsonNode.DeepEquals(declared, used))
        {
            return (used, null, null);
        }

        return declared is null || JsonNode.DeepEquals(declared, agreed)
            ? (used, null, SettingsText.Write(used))
            : (Checked(declared), Copy(declared.Concat(config.IntersectBy(Undeclared, one => one.Key))), null);
    }

    /// <summary>Returns the mistake in the File; null if there is none.</summary>
    /// <exception cref="RpcException">The core does not answer, or somebody has just changed the File.</exception>
    public async Task<ResourceProblem?> ReconcileAsync(Election now, CancellationToken ct)
    {
        var (config, agreed) = (now.KeyOf("config"), now.KeyOf(AgreedKey));
        var file = await FindFileAsync(FileName, ct) ?? await NewFileAsync(ct);
        if (file is null or { File.Secret: not null } || Parse(config.Value) is not { } used)
        {
            return null;
        }

        try
        {
            var next = Merge(used, Parse(agreed.Value), file.Metadata.Revision > 0 ? file.File.Text : null);
            if (next.Text is { } text)
            {
                file.File.Text = text;
                await Objects.ApplyAsync(new() { Objects = { file } }, core.OptionsOf(ct));
            }

            if (next.Config is not null || !JsonNode.DeepEquals(next.Agreed, Parse(agreed.Value)))
            {
                var change = new TxnRequest { Compare = { CoreLink.Unchanged(config) } };
                change.Success.Add(Put(agreed.Key, next.Agreed));
                change.Success.Add(next.Config is null ? [] : [Put(config.Key, next.Config)]);
                await new KV.KVClient(core.Channel).TxnAsync(change, core.OptionsOf(ct));
            }

            return null;
        }
        catch (FormatException e)
        {
            return new(
                MemberWatch.Code,
                $"Patroni keeps its earlier settings, because File/{FileName} has a mistake: {e.Message}.",
                $"Correct it: mkctl edit file {FileName}");
        }
    }

    private static JsonObject Checked(JsonObject settings)
    {
        var mistake = settings["postgresql"] is not (null or JsonObject)
            || settings["postgresql"]?["parameters"] is not (null or JsonObject)
                ? "postgresql and its parameters must be sections with lines such as 'work_mem: 8MB'"
                : Numbers.Where(name => settings[name] is { } value && !uint.TryParse($"{value}", out _))
                    .Select(name => $"{name} must be a whole number without a unit").FirstOrDefault();
        return mistake is null ? settings : throw new FormatException(mistake);
    }

    private static JsonObject Declarable(JsonObject settings) => Copy(settings.ExceptBy(Undeclared, one => one.Key));

    /// <summary>It passes through text, so that equal numbers compare as equal.</summary>
    private static JsonObject Copy(IEnumerable<KeyValuePair<string, JsonNode?>> settings) => JsonNode.Parse(
        new JsonObject(settings.Select(one => KeyValuePair.Create(one.Key, one.Value?.DeepClone()))).ToJsonString())!
        .AsObject();

    private static JsonObject? Parse(ByteString json)
    {
        try
        {
            return JsonNode.Parse(json.Span) as JsonObject;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    private static RequestOp Put(ByteString key, JsonObject value) =>
        new() { RequestPut = new() { Key = key, Value = ByteString.CopyFromUtf8(value.ToJsonString()) } };

    /// <summary>Returns null for a Patroni with a configuration of its own.</summary>
    private async Task<V1.Object?> NewFileAsync(CancellationToken ct) =>
        (await FindFileAsync($"{database}-patroni", ct))?.Metadata.Labels.GetValueOrDefault(Label) != database
            ? null
            : new()
            {
                Metadata = new() { Name = FileName, Revision = -1, Labels = { [Label] = database } },
                File = new() { Path = $"/etc/microkernel/patroni/{database}/settings.yml" },
            };

    private async Task<V1.Object?> FindFileAsync(string name, CancellationToken ct)
    {
        try
        {
            return (await Objects.GetAsync(new() { Kind = "File", Name = name }, core.OptionsOf(ct))).Object;
        }
        catch (RpcException e) when (e.StatusCode == StatusCode.NotFound)
        {
            return null;
        }
    }
}
