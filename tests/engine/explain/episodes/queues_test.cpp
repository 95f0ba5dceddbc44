// What people see of busy processors and full links.

#include "engine/explain/episodes/request/request_explanation.h"
#include "tests/engine/explain/episodes/explained_run.h"
#include "tests/engine/render/free_run.h"
#include "tests/resources/words.h"

#include <fmt/ranges.h>

namespace lightcone::explain::episodes {
namespace {

using testing::Contains;
using testing::ContainsRegex;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

struct QueuedRun : render::FreeRun
{
    QueuedRun(const std::string& settings, const std::string& lines)
        : FreeRun("cluster raft clients=8 latency=1ms electionTimeoutLow=2s electionTimeoutHigh=3s "
                  + settings + "\nrun 1ms\nfire n1 election\nrun 299ms\n" + lines)
    {
    }

    [[nodiscard]] std::string storyOf(const std::string& request) const
    {
        const auto story = explainRequest(trace, request, state.event, state.now).value();
        return fmt::to_string(
            fmt::join(formatRequest(story, *trace, options.vocabulary).lines(), "\n"));
    }

    void expectShown(const std::string& text)
    {
        EXPECT_THAT(allTexts(nodes()), Contains(ContainsRegex(text)));
        EXPECT_THAT(allTexts(whole()), Contains(ContainsRegex("peak: " + text)));
        options.vocabulary = render::Vocabulary::forLanguage(
            std::make_shared<const language::Phrases>(session::chinese("raft")));
        for (const auto& drawing : {nodes(), whole({.vocabulary = options.vocabulary})}) {
            EXPECT_THAT(diagnosticsOf(drawing, render::SvgMeasure()), IsEmpty());
            EXPECT_THAT(allTexts(drawing), Not(Contains(ContainsRegex("peak|link"))));
        }
        EXPECT_THAT(storyOf("c4#2"), Not(ContainsRegex("queue|ahead")));
    }
};

std::string fourPutsOf(std::size_t length)
{
    std::string lines;
    for (int client = 1; client <= 4; ++client) {
        lines += fmt::format("request put x {} from c{} to n1\n", std::string(length, 'v'), client);
    }
    return lines + "run 1s\n";
}

TEST(Queues, AStoryNamesTheProcessorAndWhatWasAhead)
{
    const QueuedRun run("nodes=1 heartbeat=1s cpuTime=20ms", fourPutsOf(1));
    EXPECT_THAT(
        run.storyOf("c4#1"),
        HasSubstr("60 ms  The request was queued for the CPU of n1. Ahead in the queue: 3 × Put."));
}

TEST(Queues, AStoryNamesTheLinkOrTheSendQueue)
{
    EXPECT_THAT(
        QueuedRun("nodes=2 heartbeat=1s bandwidth=10kB/s", fourPutsOf(200)).storyOf("c4#1"),
        HasSubstr("queued on the link from n1 to n2. Ahead in the queue: 3 × AppendEntries."));
    EXPECT_THAT(
        QueuedRun("nodes=3 heartbeat=1s nodeBandwidth=10kB/s", fourPutsOf(200)).storyOf("c4#1"),
        HasSubstr("send queue of n1. Ahead in the queue: 6 × AppendEntries."));
}

TEST(Queues, AStoryNamesAQueueWithoutRoom)
{
    const QueuedRun run("nodes=1 heartbeat=1s cpuTime=20ms cpuQueue=2", fourPutsOf(1));
    EXPECT_THAT(run.storyOf("c4#1"),
                HasSubstr("the queue of n1 was full. Ahead in the queue: 3 × Put."));
}

TEST(Queues, ARequestThatStillWaitsNamesTheSlowedProcessor)
{
    const QueuedRun run("nodes=1 heartbeat=1s clientTimeout=5s",
                        "cpu n1 slow=400ms\n" + fourPutsOf(1));
    const auto story = run.storyOf("c4#1");
    EXPECT_THAT(story, HasSubstr("the CPU of n1 was slow; the request was queued"));
    EXPECT_THAT(story, HasSubstr("slowed the CPU of n1: slow=400ms"));
}

TEST(Queues, AreSeenOnTheNodesAndInTheOverview)
{
    const std::string load = "load rate=max mix=\"put:1\"\nrun 700ms\n";
    QueuedRun("nodes=3 cpuTime=2ms", load).expectShown("CPU 100 %");
    QueuedRun("nodes=3 bandwidth=2kB/s", load).expectShown("link to n2 100 %");
    QueuedRun("nodes=3 nodeBandwidth=4kB/s", load).expectShown("all its links (9.|100) %");
}

TEST(Queues, AnIdleNodeHasABadgeOnlyWhileItIsSlowed)
{
    const std::string slowed = "cpu n2 slow=1ms for 1s\n";
    EXPECT_THAT(allTexts(QueuedRun("nodes=3", slowed + "run 500ms\nstop").nodes()),
                Contains("slow CPU"));
    EXPECT_THAT(allTexts(QueuedRun("nodes=3", slowed + "run 2s").nodes()),
                Not(Contains(HasSubstr("CPU"))));
}

} // namespace
} // namespace lightcone::explain::episodes
