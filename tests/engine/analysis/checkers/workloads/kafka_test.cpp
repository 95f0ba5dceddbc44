#include "tests/engine/analysis/checkers/workloads/written.h"

#include <fmt/format.h>

namespace lightcone::analysis::checkers {
namespace {

using testing::ElementsAre;

std::string sent(int process, int message, int offset, const char* type = "ok")
{
    return fmt::format("{{:process {0} :type :invoke :f :send :value [[:send \"k\" {1}]]}}\n"
                       "{{:process {0} :type :{3} :f :send :value [[:send \"k\" [{2} {1}]]]}}\n",
                       process, message, offset, type);
}

std::string polled(int process, const char* entries)
{
    return fmt::format("{{:process {0} :type :invoke :f :poll :value [[:poll]]}}\n"
                       "{{:process {0} :type :ok :f :poll :value [[:poll {{\"k\" [{1}]}}]]}}\n",
                       process, entries);
}

std::string assigned(int process, const char* keys)
{
    return fmt::format("{{:process {0} :type :invoke :f :assign :value [{1}]}}\n"
                       "{{:process {0} :type :ok :f :assign :value [{1}]}}\n",
                       process, keys);
}

/// Three messages at sparse offsets, which process 9 has polled.
std::string soundLog()
{
    return sent(0, 10, 0) + sent(0, 20, 5) + sent(0, 30, 7) + polled(9, "[0 10] [5 20] [7 30]");
}

/// The history must have this anomaly and no other.
std::vector<std::string> stepsOfOnly(const std::string& name, const std::string& history)
{
    const auto checked = checkedAs(history, {});
    EXPECT_EQ(anomaliesOf(checked), name);
    return stepsOf(checked, name);
}

TEST(Kafka, AcceptsGapsAndSendsWithAnUnknownEnd)
{
    const auto checked =
        checkedAs(soundLog() + sent(1, 40, 0, "info") + sent(2, 50, 0, "info") + polled(9, "[9 50]")
                      + polled(3, "[5 20]") + polled(3, "[7 30]"),
                  {});
    EXPECT_EQ(checked.workload, "kafka");
    EXPECT_EQ(anomaliesOf(checked), "");
    EXPECT_EQ(checked.verdict.summary, "checked 5 sends against 4 polls");
}

TEST(Kafka, FindsLostAndDuplicateWrites)
{
    EXPECT_THAT(
        stepsOfOnly("lost-write", sent(0, 10, 0) + sent(0, 20, 1) + polled(1, "[1 20]")),
        ElementsAre("A sent 10 to key k, and got offset 0", "B polled 20 at offset 1 of key k"));
    EXPECT_THAT(stepsOfOnly("unseen", soundLog() + sent(0, 40, 8)),
                ElementsAre("A sent 40 to key k, and got offset 8"));
    EXPECT_THAT(
        stepsOfOnly("duplicate", soundLog() + polled(9, "[8 30]")),
        ElementsAre("A sent 30 to key k, and got offset 7", "B polled 30 at offset 8 of key k"));
    EXPECT_THAT(
        stepsOfOnly("inconsistent-offsets", soundLog() + sent(1, 40, 7) + polled(2, "[7 40]")),
        ElementsAre("A sent 30 to key k, and got offset 7",
                    "B sent 40 to key k, and got offset 7"));
}

TEST(Kafka, FindsSkippedOffsets)
{
    EXPECT_THAT(stepsOfOnly("poll-skip", soundLog() + polled(1, "[0 10]") + polled(1, "[7 30]")),
                ElementsAre("A polled 10 at offset 0 of key k",
                            "B sent 20 to key k, and got offset 5",
                            "C polled 30 at offset 7 of key k"));
    EXPECT_THAT(stepsOfOnly("int-poll-skip", soundLog() + polled(1, "[0 10] [7 30]")),
                ElementsAre("A polled 10 at offset 0 of key k",
                            "B sent 20 to key k, and got offset 5",
                            "A polled 30 at offset 7 of key k"));
}

TEST(Kafka, FindsOffsetsThatDoNotRise)
{
    EXPECT_THAT(
        stepsOfOnly("nonmonotonic-poll", soundLog() + polled(9, "[7 30]")),
        ElementsAre("A polled 30 at offset 7 of key k", "B polled 30 at offset 7 of key k"));
    EXPECT_THAT(
        stepsOfOnly("int-nonmonotonic-poll", soundLog() + polled(1, "[5 20] [0 10]")),
        ElementsAre("A polled 20 at offset 5 of key k", "A polled 10 at offset 0 of key k"));
    EXPECT_THAT(stepsOfOnly("nonmonotonic-send",
                            sent(0, 10, 1) + sent(0, 20, 0) + polled(1, "[0 20] [1 10]")),
                ElementsAre("A sent 10 to key k, and got offset 1",
                            "B sent 20 to key k, and got offset 0"));
}

TEST(Kafka, AClientForgetsOnlyTheKeysThatItGivesUp)
{
    const auto again = polled(9, "[0 10]");
    EXPECT_EQ(anomaliesOf(checkedAs(soundLog() + assigned(9, "\"k\"") + again, {})),
              "nonmonotonic-poll");
    EXPECT_EQ(anomaliesOf(
                  checkedAs(soundLog() + assigned(9, "\"j\"") + assigned(9, "\"k\"") + again, {})),
              "");
}

TEST(Kafka, FindsMessagesThatShouldNotBeThere)
{
    EXPECT_THAT(stepsOfOnly("G1a", sent(0, 10, 0, "fail") + polled(1, "[0 10]")),
                ElementsAre("A sent 10 to key k, and failed", "B polled 10 at offset 0 of key k"));
    EXPECT_THAT(stepsOfOnly("garbage-read", soundLog() + polled(9, "[8 99]")),
                ElementsAre("A polled 99 at offset 8 of key k"));
    EXPECT_THAT(stepsOfOnly("G1c-realtime", polled(1, "[0 10]") + sent(0, 10, 0, "info")),
                ElementsAre("A polled 10 at offset 0 of key k", "B sent 10 to key k"));
}

TEST(Kafka, RefusesAnswersOfAnotherForm)
{
    for (const auto* entries : {"10", "[0]", "[\"0\" 10]", "[0.5 10]"}) {
        EXPECT_EQ(anomaliesOf(checkedAs(soundLog() + polled(1, entries), {})), "form") << entries;
    }
}

} // namespace
} // namespace lightcone::analysis::checkers
