#include "engine/trace/formats/lightcone_file.h"
#include "engine/trace/hash.h"
#include "engine/trace/marks.h"

#include <gmock/gmock.h>

#include <fmt/format.h>
#include <sstream>

namespace lightcone::trace {
namespace {

std::vector<std::string> linesOfMarks(const MarkLog& marks)
{
    std::vector<std::string> lines;
    for (std::uint64_t i = 0; i < marks.size(); ++i) {
        const auto& mark = marks[i];
        lines.push_back(fmt::format("#{} {} {}:{} {} {}:{} {} of", mark.step,
                                    static_cast<int>(mark.kind), marks.nameAt(mark.subjectName),
                                    mark.subject, marks.nameAt(mark.what),
                                    marks.nameAt(mark.otherName), mark.other, mark.needed));
        for (const auto peer : marks.peersOf(mark)) {
            lines.back() += fmt::format(" {}", peer.value);
        }
    }
    return lines;
}

class MarkedTrace : public testing::Test
{
protected:
    MarkedTrace()
    {
        for (std::uint32_t id = 1; id <= 3; ++id) {
            m_trace.record(EventId(id), {.node = NodeId(id), .kind = Kind::Start});
        }
        m_hash = traceHash(m_trace);
        at(m_trace, 1).waits({"entry", 7}, "votes", std::array{NodeId(2), NodeId(3)}, 1);
        at(m_trace, 2).misses({"down", 3}, "probes", NodeId(3), Duration(500));
        at(m_trace, 3).waitsBehind({"entry", 8}, "order", {"entry", 7});
    }

    static node::Marker at(Trace& trace, std::uint64_t step)
    {
        return node::Marker(trace.markerOf(EventId(step)));
    }

    Trace m_trace{RunInfo{}};
    std::uint64_t m_hash = 0;
    std::vector<std::string> m_lines{"#1 0 entry:7 votes :0 1 of 2 3",
                                     "#2 9 down:3 probes :500 1 of 3",
                                     "#3 2 entry:8 order entry:7 0 of"};
};

TEST_F(MarkedTrace, AFileKeepsTheMarksOfItsEventsAndTheHashLeavesThemOut)
{
    EXPECT_EQ(traceHash(m_trace), m_hash);
    for (; !m_lines.empty(); m_lines.pop_back()) {
        std::ostringstream out;
        ASSERT_TRUE(formats::saveLightcone(out, m_trace, EventId(m_lines.size())));
        const auto opened = formats::readLightcone(out.str(), "marked.lightcone").value();
        EXPECT_EQ(linesOfMarks(opened.trace->marks()), m_lines);
    }
}

TEST_F(MarkedTrace, AForkHasTheEarlierMarksAndGoesOnAlone)
{
    const auto fork = m_trace.fork(EventId(2), "branch");
    at(*fork, 2).waits({"entry", 9}, "disk", NodeId(1));
    EXPECT_THAT(linesOfMarks(fork->marks()),
                testing::ElementsAre(m_lines[0], m_lines[1], "#2 0 entry:9 disk :0 1 of 1"));
    EXPECT_EQ(linesOfMarks(m_trace.marks()), m_lines);
}

TEST_F(MarkedTrace, RulesKeepTheirValuesInForksAndFiles)
{
    constexpr auto minimum = std::numeric_limits<std::int64_t>::min();
    at(m_trace, 2).applies("sends", minimum, NodeId(3), 300);
    at(m_trace, 2).applies("sends");
    at(m_trace, 3).applies("sends");
    EXPECT_EQ(traceHash(m_trace), m_hash);
    std::ostringstream out;
    ASSERT_TRUE(formats::saveLightcone(out, m_trace, EventId(2)));
    for (const auto& copy : {m_trace.fork(EventId(2), "branch"),
                             formats::readLightcone(out.str(), "marked.lightcone").value().trace}) {
        const auto& rules = copy->marks().rules();
        EXPECT_EQ(rules.size(), 2U);
        EXPECT_EQ(rules.count("sends", EventId(1)), 0U);
        EXPECT_EQ(rules.count("sends", EventId(3)), 1U);
        using testing::FieldsAre;
        EXPECT_THAT(rules.appliedAt(EventId(2)).at(0).values,
                    testing::ElementsAre(FieldsAre(minimum, false), FieldsAre(3, true),
                                         FieldsAre(300, false)));
    }
}

TEST(MarksOfRules, BlocksStandAloneAndAnyDamageIsSafe)
{
    RuleMarks many;
    for (std::uint64_t step = 1; step <= (1 << 16) + 3; ++step) {
        many.add(EventId(step), step % 2 == 0 ? "even" : "odd", std::array{node::RuleValue(step)});
    }
    Bytes last;
    many.encode(EventId(1 << 17), [&](BytesView block) { last = block; });
    RuleMarks read;
    ASSERT_TRUE(read.decode(last));
    EXPECT_EQ(read.nthStepOf("even", 0), EventId((1 << 16) + 2));
    EXPECT_FALSE(RuleMarks().decode(last.substr(0, last.size() - 1)));
    for (std::size_t i = 0; i < last.size() * 256; ++i) {
        auto damaged = last;
        damaged[i / 256] = static_cast<char>(i);
        RuleMarks any;
        any.decode(damaged);
        RuleMarks again;
        any.encode(EventId(~0U), [&](BytesView block) { EXPECT_TRUE(again.decode(block)); });
        ASSERT_EQ(again.size(), any.size());
    }
}

TEST_F(MarkedTrace, ALaterBlockCanBeReadAlone)
{
    while (m_trace.marks().size() <= 1 << 16) {
        at(m_trace, 3).waitsBehind({"entry", 8}, "order", {"entry", 7});
    }
    Bytes last;
    m_trace.marks().encode(EventId(3), [&](BytesView block) { last = block; });
    MarkLog read;
    ASSERT_TRUE(read.decode(last));
    EXPECT_THAT(linesOfMarks(read), testing::ElementsAre(m_lines[2]));
}

TEST_F(MarkedTrace, DamagedBytesGiveOnlyMarksThatCanBeRead)
{
    Bytes whole;
    m_trace.marks().encode(EventId(3), [&](BytesView block) { whole = block; });
    int accepted = 0;
    for (std::size_t place = 0; place < whole.size(); ++place) {
        MarkLog cut;
        accepted += cut.decode(BytesView(whole).substr(0, place)) ? 1 : 0;
        EXPECT_THAT(linesOfMarks(cut), testing::ElementsAreArray(m_lines.data(), cut.size()));
        for (const char byte : {'\0', '\x7f', '\xff'}) {
            auto bytes = whole;
            bytes[place] = byte;
            MarkLog changed;
            changed.decode(bytes);
            EXPECT_THAT(linesOfMarks(changed), testing::Each(testing::ContainsRegex("^#[1-9]")));
        }
    }
    EXPECT_EQ(accepted, 3) << "only a cut between two marks is not noticed";
}

} // namespace
} // namespace lightcone::trace
