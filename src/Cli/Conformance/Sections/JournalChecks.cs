using Google.Protobuf;
using Grpc.Core;
using Microkernel.Driver.V1;

namespace Microkernel.Conformance.Sections;

/// <summary>Records that are kept and found again. Those of the suite are of the year 1970.</summary>
internal static class JournalChecks
{
    public static IReadOnlyList<Check> All { get; } = new CheckList("Journal")
        .Add("What was appended is read again, in the order of its sequence, once.", async s =>
        {
            await Expect.AnswerAsync(Append(s, 3, 1, 2));
            await Expect.AnswerAsync(Append(s, 2));
            await ExpectAsync(s, new ReadRequest(), 1, 2, 3);
            await ExpectAsync(s, new ReadRequest { NewestFirst = true, Limit = 2 }, 3, 2);
            await ExpectAsync(s, new ReadRequest { Since = 2 }, 2, 3);
        }, "Append OK")
        .Add("Only records that have all the subjects asked for are read.", async s =>
        {
            await Expect.AnswerAsync(Append(s, 1, 2, 3));
            await ExpectAsync(s, new ReadRequest { Subjects = { "number:2" } }, 2);
            await ExpectAsync(s, new ReadRequest { Subjects = { "number:2", "number:3" } });
        })
        .Add("A record without a node or a sequence is refused by that field's name.", async s =>
        {
            await Expect.RefusalAsync(StatusCode.InvalidArgument, Append(s, r => r.Node = "", 1), "node");
            await Expect.RefusalAsync(StatusCode.InvalidArgument, Append(s, r => r.Sequence = 0, 1), "sequence");
        }, "Append INVALID_ARGUMENT")
        .Add("A question that ends before it begins is refused.", async s =>
        {
            s.Needs(Capability.Journal);
            using var call = s.Journal.Read(
                new ReadRequest { Since = 2, Until = 1 }, deadline: s.Soon, cancellationToken: s.Cancel);
            var refused = false;
            try
            {
                await call.ResponseStream.MoveNext(s.Cancel);
            }
            catch (RpcException e)
            {
                refused = e.StatusCode == StatusCode.InvalidArgument;
            }
            Expect.That(refused, "the refusal INVALID_ARGUMENT", "something else");
        }, "Read INVALID_ARGUMENT")
        .Add("An observer keeps nothing and reads on.", async s =>
        {
            await Expect.AnswerAsync(Append(s, 1, 2, 3));
            await s.ActivateAsync(Activation.Observer);
            await Expect.RefusalAsync(StatusCode.FailedPrecondition, Append(s, 4));
            await ExpectAsync(s, new ReadRequest(), 1, 2, 3);
            await s.ActivateAsync(Activation.Active);
        }, "Append FAILED_PRECONDITION")
        .Checks;

    private static AsyncUnaryCall<AppendResponse> Append(TestedDriver s, params int[] numbers) =>
        Append(s, _ => { }, numbers);

    private static AsyncUnaryCall<AppendResponse> Append(
        TestedDriver s, Action<JournalRecord> spoil, params int[] numbers)
    {
        s.Needs(Capability.Journal);
        var request = new AppendRequest { DriverGeneration = s.Generation };
        foreach (var number in numbers)
        {
            var record = new JournalRecord
            {
                Node = "verify",
                Sequence = number,
                Subjects = { $"number:{number}" },
                Content = ByteString.CopyFromUtf8($"record {number}"),
            };
            spoil(record);
            request.Records.Add(record);
        }
        return s.Journal.AppendAsync(request, deadline: s.Soon, cancellationToken: s.Cancel);
    }

    private static async Task ExpectAsync(TestedDriver s, ReadRequest request, params long[] expected)
    {
        request.Node = "verify";
        using var call = s.Journal.Read(request, deadline: s.Soon, cancellationToken: s.Cancel);
        var found = new List<long>();
        await foreach (var answer in call.ResponseStream.ReadAllAsync(s.Cancel))
        {
            found.Add(answer.Record.Sequence);
        }

        Expect.That(
            found.SequenceEqual(expected), $"the records [{string.Join(", ", expected)}]", string.Join(", ", found));
    }
}
