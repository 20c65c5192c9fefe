namespace Microkernel.Driver.Tests.State;

public sealed class WholeFileTests
{
    [Fact]
    public void File_WrittenBySeveralAtOnce_IsAlwaysOneOfTheirTextsAndNothingElseIsLeft()
    {
        using var folder = new TestFolder();
        var path = folder.File("facts");
        string[] texts = [new('a', 10_000), new('b', 20_000)];

        Parallel.For(0, 400, i =>
        {
            WholeFile.Write(path, texts[i % 2]);
            Assert.Contains(File.ReadAllText(path), texts);
        });

        Assert.Equal([path], Directory.GetFiles(Path.GetDirectoryName(path)!));
    }
}
