using Microkernel.Security.Sealing;
using Microkernel.Security.Tokens;

namespace Microkernel.Security.Tests.Cluster;

/// <summary>Keys, schedules and histories of backups, on real cores.</summary>
public sealed class BackupCommandTests : IAsyncLifetime
{
    private readonly SecureCluster _cluster = new();

    private SecureNode First => _cluster.First;

    private string Backup => Path.Combine(_cluster.Directory, "night.mkb");

    private string Passphrase => Path.Combine(_cluster.Directory, "passphrase");

    public async ValueTask InitializeAsync()
    {
        File.WriteAllText(Passphrase, "correct horse battery\n");
        await _cluster.FoundAsync();
    }

    public ValueTask DisposeAsync() => _cluster.DisposeAsync();

    [Fact]
    public async Task Restore_WithKeysFromBeforeARotation_IsRefusedByTheKeysNameUntilThePassphraseIsGiven()
    {
        var installed = File.ReadAllText(First.Pki.DataKeys);
        await AdminAsync("secret", "rotate-key");
        (await OnAsync(First, "backup", Backup, "--passphrase-file", Passphrase)).Succeeded();
        First.LoseLog();
        File.WriteAllText(First.Pki.DataKeys, installed);
        var before = Directory.GetFileSystemEntries(First.Data);

        AssertFails("data key 2", await OnAsync(First, "restore", Backup));
        AssertFails("data key 2", await OnAsync(First, "restore", Backup, "--hold"));
        Assert.Equal(before, Directory.GetFileSystemEntries(First.Data));

        await RestoreAsync(First, "--passphrase-file", Passphrase);
        await AdminAsync("resume", "--yes");
        await _cluster.IssueAsync("bob", "viewer");
    }

    [Fact]
    public async Task Restore_AfterTwoRotationsAndANewCa_WorksAndKeepsTheKeyOfLaterBackups()
    {
        (await OnAsync(First, "backup", Backup, "--passphrase-file", Passphrase)).Succeeded();
        await AdminAsync("secret", "rotate-key");
        await AdminAsync("secret", "rotate-key");
        await AdminAsync("cert", "rotate-ca");
        await Eventually.TrueAsync(
            async () => (await AskAsync("cert", "rotate-ca", "--finish")).ExitCode == 0, "the new CA");
        await AdminAsync("backup", Backup + ".later");

        var said = await RestoreAsync(First, "--passphrase-file", Passphrase);

        Assert.Matches("(?s)rotate-key.*rotate-ca", said);
        (await _cluster.AsAdminAsync("resume", "--yes")).Succeeded();
        (await OnAsync(First, "backups", "verify", Backup + ".later")).Succeeded();
    }

    [Fact]
    public async Task Verify_WithAWrongPassphraseOrADamagedFile_Fails()
    {
        string[] verify = ["backups", "verify", Backup, "--passphrase-file", Passphrase];
        (await OnAsync(First, "backup", Backup, "--passphrase-file", Passphrase)).Succeeded();
        (await OnAsync(First, verify)).Succeeded();
        var key = DataKeyFile.Read(First.Pki.DataKeys)[0];
        Assert.Equal(-1, File.ReadAllBytes(Backup).AsSpan().IndexOf(key.Bytes));

        File.WriteAllText(Passphrase, "another horse battery");
        AssertFails("passphrase is wrong", await OnAsync(First, verify));

        File.WriteAllBytes(Backup, File.ReadAllBytes(Backup)[..^1]);
        AssertFails("damaged", await OnAsync(First, verify));
    }

    [Fact]
    public async Task Passphrase_ThatIsNotUtf8_OpensItsBackupButMakesNoNewOne()
    {
        File.WriteAllText(Passphrase, "correct horse b\uFFFDttery");
        (await OnAsync(First, "backup", Backup, "--passphrase-file", Passphrase)).Succeeded();

        File.WriteAllText(Passphrase, "correct horse b\u00E4ttery", System.Text.Encoding.Latin1);

        (await OnAsync(First, "backups", "verify", Backup, "--passphrase-file", Passphrase)).Succeeded();
        AssertFails("Not UTF-8", await OnAsync(First, "backup", Backup + ".new", "--passphrase-file", Passphrase));
    }

    [Fact]
    public async Task Restore_OfALeaseAndOfWhatWasRevokedSince_BringsNoneOfThemBack()
    {
        await _cluster.IssueAsync("bob", "viewer");
        var token = TokenText.Parse((await AdminAsync("token", "create", "-o", "name")).Trim()).Id;
        var lease = (await EtcdctlAsync("lease", "grant", "3600")).Split(' ')[1];
        await EtcdctlAsync("put", "/service/leader", "n1", "--lease", lease);
        await EtcdctlAsync("put", "/service/config", "kept");
        await AdminAsync("backup", Backup);
        await AdminAsync("token", "delete", token);
        await AdminAsync("cert", "revoke", "bob");
        await RefusesBobAsync();

        First.LoseLog();
        (await OnAsync(First, "restore", Backup)).Succeeded();
        First.Start();

        await RefusesBobAsync();
        Assert.DoesNotContain(token, await AdminAsync("token", "list"), StringComparison.Ordinal);
        Assert.Equal("/service/config\nkept\n", await EtcdctlAsync("get", "--prefix", "/service/"));
        Assert.DoesNotContain(lease, await EtcdctlAsync("lease", "list"), StringComparison.Ordinal);

        Task RefusesBobAsync() => Eventually.TrueAsync(
            async () => (await _cluster.AsAsync("bob", First, "status")).Error
                .Contains("revoked", StringComparison.Ordinal),
            "the revoked certificate is refused");
    }

    [Fact]
    public async Task Restore_NodeByNode_SupersedesTheLastOldCoreAndWaitsForItEvenAsAWitness()
    {
        await _cluster.JoinAsync("n2");
        await _cluster.JoinAsync("n3", "--witness");
        await ShowsAsync("(2 of 3 votes needed), 3 of 3 nodes online");
        await AdminAsync("backup", Backup);

        await RestoreAsync(First);
        (await _cluster.MkctlAsync("maintenance", "on", "--server", $"unix:{_cluster.Nodes[1].Socket}")).Succeeded();
        await RestoreAsync(_cluster.Nodes[1]);

        await ShowsAsync("MK-SUPERSEDED");
        await ShowsAsync("2 of 3 nodes online");
        AssertFails("--without n3", await AskAsync("resume", "--yes", "--timeout", "5s"));
        await RestoreAsync(_cluster.Nodes[2]);
        await AdminAsync("resume", "--yes");
        Assert.DoesNotContain("MK-MAINTENANCE", await _cluster.StatusAsync(First), StringComparison.Ordinal);
        AssertFails("--token", await OnAsync(First, "restore", Backup, "--hold"));
    }

    [Fact]
    public async Task Pair_HalfRestored_IsToldOnBothNodesToFinishAndNotToRecover()
    {
        await _cluster.JoinAsync("n2");
        await ShowsAsync("(2 of 2 votes needed), 2 of 2 nodes online");
        await AdminAsync("maintenance", "on");
        await AdminAsync("create", "resource", "db", "ocf:heartbeat:Dummy");
        await AdminAsync("backup", Backup);

        await RestoreAsync(_cluster.Nodes[1]);

        await ShowsAsync("n2 was restored from a backup");
        foreach (var node in _cluster.Nodes)
        {
            var status = await _cluster.StatusAsync(node);
            TestContext.Current.TestOutputHelper?.WriteLine(status);
            Assert.Contains("Run 'mkctl restore'", status, StringComparison.Ordinal);
            Assert.DoesNotMatch("mkctl recover|fence confirm|maintenance off", status);
        }

        await RestoreAsync(First);
        await ShowsAsync("2 of 2 nodes online");
        Assert.DoesNotContain("MK-SUPERSEDED", await _cluster.StatusAsync(First), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Resume_WhileAFileHasANewerPasswordThanTheBackup_IsRefusedUntilTheSecretHasItToo()
    {
        var path = Path.Combine(_cluster.Directory, "password");
        File.WriteAllText(path + ".yaml", $$"""
            { kind: Secret, metadata: { name: db }, spec: { values: { word: old } } }
            ---
            { kind: File, metadata: { name: word }, spec: { path: {{path}}, secret: { secret: db, key: word } } }
            """);
        await AdminAsync("apply", "-f", path + ".yaml");
        await AdminAsync("backup", Backup);
        File.WriteAllText(path, "new");

        await RestoreAsync(First);

        AssertFails("other contents: word", await AskAsync("resume", "--yes"));
        await AdminAsync("resume", "--dry-run", "--overwrite-files");
        File.WriteAllText(path + ".yaml", "{ kind: Secret, metadata: { name: db }, spec: { values: { word: new } } }");
        await AdminAsync("apply", "-f", path + ".yaml");
        await Eventually.TrueAsync(async () => (await AskAsync("resume", "--yes")).ExitCode == 0, "the resumption");
    }

    [Fact]
    public async Task Schedule_KeepsTheNewestBackups_AndReportsAFailureUntilOneSucceeds()
    {
        var folder = Directory.CreateDirectory(Path.Combine(_cluster.Directory, "backups")).FullName;
        await AdminAsync("backup", Path.Combine(folder, "by-hand.mkb"));
        (await OnAsync(First, "backups", "schedule", folder, "--keep", "1", "--passphrase-file", Passphrase))
            .Succeeded();
        var first = Directory.GetFiles(folder);
        (await OnAsync(First, "backups", "run")).Succeeded();

        File.Move(Passphrase, Passphrase + ".away");
        AssertFails("passphrase", await OnAsync(First, "backups", "run", "--now"));
        await ShowsAsync("MK-BACKUP");
        Assert.Equal(first, Directory.GetFiles(folder));

        File.Move(Passphrase + ".away", Passphrase);
        (await OnAsync(First, "backups", "run")).Succeeded();
        Assert.DoesNotContain("MK-BACKUP", await _cluster.StatusAsync(First), StringComparison.Ordinal);
        Assert.Equal(2, Directory.GetFiles(folder).Length);
        Assert.Equal("by-hand.mkb", Path.GetFileName(Assert.Single(Directory.GetFiles(folder).Intersect(first))));
    }

    [Fact]
    public async Task DataDirectory_PutBackFromACopy_IsRefusedWithoutAnyLeader()
    {
        First.Dispose();
        Subprocess.Run("cp", "-a", First.Data, First.Data + ".copy").Succeeded();
        First.Start();
        await ShowsAsync("Quorum   yes");
        First.Dispose();
        Directory.Delete(First.Data, recursive: true);
        Directory.Move(First.Data + ".copy", First.Data);

        First.Start();

        await Eventually.TrueAsync(
            () => File.ReadAllText(First.Log).Contains("from an old copy", StringComparison.Ordinal), "the refusal");
    }

    private static void AssertFails(string reason, ProgramRun run)
    {
        Assert.NotEqual(0, run.ExitCode);
        Assert.Matches(reason.Replace(" ", @"\s+", StringComparison.Ordinal), run.Error);
    }

    private async Task<string> RestoreAsync(SecureNode node, params string[] options)
    {
        node.Dispose();
        var restored = (await OnAsync(node, ["restore", Backup, "--hold", .. options])).Succeeded();
        node.Start();
        await Eventually.TrueAsync(async () => (await _cluster.StatusAsync(node)).Length > 0, "the new core");
        return restored.Output;
    }

    /// <summary>Runs a command that reads a node's own files.</summary>
    private Task<ProgramRun> OnAsync(SecureNode node, params string[] arguments) => _cluster.MkctlAsync(
        new Dictionary<string, string> { ["MICROKERNEL_DATA_DIR"] = node.Data, ["MICROKERNEL_SOCKET"] = node.Socket },
        [
            .. arguments, "--server", $"unix:{node.Socket}", "--config", node.Configuration,
            "--microkerneld", TestedProgram.PathOf("microkerneld"),
        ]);

    private Task<ProgramRun> AskAsync(params string[] arguments) =>
        _cluster.MkctlAsync([.. arguments, "--server", $"unix:{First.Socket}"]);

    private async Task<string> AdminAsync(params string[] arguments) => (await AskAsync(arguments)).Succeeded().Output;

    private async Task<string> EtcdctlAsync(params string[] arguments) =>
        (await _cluster.EtcdctlAsync(First.Pki.AdminCertificate, First.Pki.AdminKey, arguments)).Succeeded().Output;

    private Task ShowsAsync(string text) => Eventually.TrueAsync(
        async () => (await _cluster.StatusAsync(First)).Contains(text, StringComparison.Ordinal), text);
}
