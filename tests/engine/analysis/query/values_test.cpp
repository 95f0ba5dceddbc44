#include "engine/analysis/query/query.h"
#include "engine/describe/described.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fstream>
#include <map>
#include <optional>
#include <set>
#include <sstream>
#include <string>
#include <vector>

/// The result of each operator and function for each type of value.
namespace lightcone::analysis::query {

namespace {

using std::chrono::milliseconds;

enum class Mood { Calm, Angry };
BOOST_DESCRIBE_ENUM(Mood, Calm, Angry)

struct Item
{
    std::uint64_t weight = 0;
    std::string label;
};
BOOST_DESCRIBE_STRUCT(Item, (), (weight, label))

struct Crate
{
    std::string colour;
};
BOOST_DESCRIBE_STRUCT(Crate, (), (colour))

/// Known by its only map; the other field is a detail.
struct Shelf
{
    std::map<std::string, std::string> entries;
    std::map<std::string, std::string> labels;
};
BOOST_DESCRIBE_STRUCT(Shelf, (), (entries, labels))
constexpr auto facets(describe::Tag<Shelf>)
{
    return std::array{describe::FieldFacet{"labels", describe::Facet::Detail}};
}

struct Everything
{
    std::uint64_t number = 5;
    std::map<std::string, std::string> texts{{"decimal", "5"}, {"other", "hello"}};
    bool truth = true;
    Mood word = Mood::Angry;
    Duration duration = milliseconds(5);
    Instant instant{milliseconds(5)};
    NodeId node{2};
    std::vector<std::uint64_t> list{5};
    std::set<NodeId> nodes{NodeId(10), NodeId(2)};
    std::map<std::uint64_t, std::string> map{{5, "five"}};
    std::optional<std::uint64_t> none{};
    std::optional<std::vector<std::uint64_t>> noList{};
    Shelf shelf{{{"x", "5"}, {"y", "7"}, {"z", "é"}}, {{"q", "w"}}};
    std::vector<std::variant<Item, Crate>> goods{Item{3, "tin"}, Crate{"red"}};
};
BOOST_DESCRIBE_STRUCT(Everything, (),
                      (number, texts, truth, word, duration, instant, node, list, nodes, map, none,
                       noList, shelf, goods))

struct Weighed
{
    std::uint64_t value = 0;
    Duration wait{};
    std::vector<std::string> parts;
};
BOOST_DESCRIBE_STRUCT(Weighed, (), (value, wait, parts))
struct Named
{
    std::string value;
    std::string name;
    std::uint64_t parts = 0;
    bool ready = false;
};
BOOST_DESCRIBE_STRUCT(Named, (), (value, name, parts, ready))
using Parcel = std::variant<Weighed, Named>;

class Nodes final : public ClusterView
{
public:
    explicit Nodes(const std::vector<Everything>& states)
    {
        for (const auto& state : states) {
            m_values.push_back(describe::toValue(state));
        }
    }
    std::size_t size() const override { return m_values.size(); }
    NodeId id(std::size_t index) const override
    {
        return NodeId(static_cast<std::uint32_t>(index + 1));
    }
    trace::Life life(std::size_t) const override { return trace::Life::Up; }
    const describe::Value& field(std::size_t index, std::string_view name) const override
    {
        static const describe::Value nothing;
        const auto* found = m_values[index].find(name);
        return found != nullptr ? *found : nothing;
    }
    Instant now() const override { return Instant(milliseconds(40)); }

private:
    std::vector<describe::Value> m_values;
};

class ValuesTest : public testing::Test
{
protected:
    ValuesTest()
    {
        about.card.state = describe::shapeOf<Everything>();
        about.card.message = describe::shapeOf<Parcel>();
        for (std::uint32_t i = 1; i <= 12; ++i) {
            about.members.push_back({.id = NodeId(i), .name = "n" + std::to_string(i), .role = {}});
        }
    }

    /// "yes", "no", or the error.
    std::string ask(std::string_view text, const ClusterView& cluster) const
    {
        const auto query = Query::parse(text, QueryContext::forRun(about, Scope::Cluster));
        if (!query) {
            return "refused: " + query.error().message;
        }
        const auto answer = query->evaluateOn(cluster);
        EXPECT_EQ(query->holds(cluster), answer && *answer) << text;
        return answer ? (*answer ? "yes" : "no") : "fails: " + answer.error().message;
    }
    std::string ask(std::string_view text) const { return ask(text, Nodes({Everything{}})); }

    std::string refusal(std::string_view text, Scope scope = Scope::Events) const
    {
        const auto query = Query::parse(text, QueryContext::forRun(about, scope));
        return query ? "understood" : query.error().text();
    }

    trace::TracePtr messages(const std::vector<Parcel>& all) const
    {
        auto made = std::make_shared<trace::Trace>(about);
        for (const auto& each : all) {
            trace::Event event;
            event.kind = trace::Kind::Send;
            event.node = NodeId(1);
            event.peer = NodeId(2);
            event.payload = node::makePayload(each);
            made->record(EventId(made->size() + 1), event);
        }
        return made;
    }

    /// The numbers of the events for which a query holds, and the evaluation error.
    std::string matches(std::string_view text, const trace::TracePtr& trace) const
    {
        const auto query = Query::parse(text, QueryContext::forRun(about, Scope::Events));
        if (!query) {
            return query.error().text();
        }
        EventFilter filter(*query, trace);
        std::string found;
        while (filter.processedCount() < trace->size()) {
            found += filter.matchNext() ? std::to_string(filter.processedCount()) + " " : "";
        }
        return found + (filter.problem() ? filter.problem()->text() : "");
    }

    trace::RunInfo about;
};

std::vector<std::string> cellsOf(const std::string& line)
{
    std::vector<std::string> cells;
    std::istringstream parts(line);
    std::string cell;
    std::getline(parts, cell, '|'); // before the first bar
    while (std::getline(parts, cell, '|')) {
        const auto from = cell.find_first_not_of(" `");
        const auto to = cell.find_last_not_of(" `");
        cells.push_back(from == std::string::npos ? "" : cell.substr(from, to - from + 1));
    }
    return cells;
}

// The table on the page defines the expected results: each cell is evaluated.
TEST_F(ValuesTest, AreTreatedAsTheTableOfThePageSays)
{
    std::ifstream page(LIGHTCONE_SOURCE_DIR "/resources/manual/reference/queries.md");
    std::vector<std::string> questions;
    std::size_t rows = 0;
    for (std::string line; std::getline(page, line);) {
        const auto cells = cellsOf(line);
        if (questions.empty()) {
            questions = cells.size() > 2 && cells[1] == "V" ? cells : questions;
            continue;
        }
        if (cells.empty()) {
            break;
        }
        if (cells[0].starts_with("---")) {
            continue;
        }
        ++rows;
        ASSERT_EQ(cells.size(), questions.size()) << line;
        for (std::size_t i = 2; i < cells.size(); ++i) {
            auto question = questions[i];
            question.replace(question.find('V'), 1, cells[1]);
            const auto answer = ask(question);
            EXPECT_EQ(answer.substr(0, answer.find(':')), cells[i]) << question << ": " << answer;
        }
    }
    EXPECT_GE(rows, 12U);
    EXPECT_GE(questions.size(), 11U);
}

TEST_F(ValuesTest, StoredDecimalNumbersAreNumbersWhereNumbersAreAskedFor)
{
    const auto with = [](std::string text) {
        Everything state;
        state.texts["x"] = std::move(text);
        return state;
    };
    const Nodes nodes({with("5"), with("-2.50"), with("+007")});
    EXPECT_EQ(ask("n1.texts.x < 9 and 9 > n1.texts.x and n1.texts.x <= 5", nodes), "yes");
    EXPECT_EQ(ask("n2.texts.x < -2 and n2.texts.x >= -2.5", nodes), "yes");
    EXPECT_EQ(ask("n3.texts.x > 6.9 and n3.texts.x < n1.texts.x + 3", nodes), "yes");
    EXPECT_EQ(ask("sum(texts.x) == 9.5 and max(texts.x) == 7 and min(texts.x) == -2.5", nodes),
              "yes");
    EXPECT_EQ(ask("count(texts.x > 0) == 2 and -n1.texts.x == -5", nodes), "yes");
    EXPECT_EQ(ask("n1.texts.x < \"9\" and \"9\" > n1.texts.x", nodes), "yes");
    EXPECT_EQ(ask("n1.texts.x > n1.texts.nobody", nodes), "no") << "nothing to compare with";
    for (const auto* text :
         {"", " 5", "5 ", "5.", ".5", "1e3", "0x10", "5ms", "--5", "1.2.3", "inf", "nan", "５"}) {
        EXPECT_THAT(ask("n1.texts.x < 9", Nodes({with(text)})), testing::StartsWith("fails: "))
            << text;
    }
    EXPECT_EQ(ask("n1.texts.x > 9", Nodes({with(std::string(300, '9'))})), "yes");
}

TEST_F(ValuesTest, EvaluationErrorNamesValueAndPlace)
{
    const Nodes nodes({Everything{}, Everything{}});
    EXPECT_EQ(ask("n2.texts.other < 9", nodes),
              "fails: expected a number for '<', found \"hello\" in n2.texts.other");
    EXPECT_EQ(ask("sum(texts.other) > 0", nodes),
              "fails: expected a number for 'sum', found \"hello\" in n1.texts.other");
    EXPECT_EQ(ask("n1.texts.other - 1 == 0", nodes),
              "fails: expected a number for '-', found \"hello\" in n1.texts.other");
    EXPECT_EQ(ask("not n1.texts.other >= 9", nodes),
              "fails: expected a number for '>=', found \"hello\" in n1.texts.other")
        << "and is not true because its opposite is not";
    EXPECT_EQ(ask("n1.number == 4 and n1.texts.other < 9", nodes), "no") << "it is not asked";
    Everything lengthy;
    lengthy.texts["other"] = "two\n" + std::string(100'000, 'x');
    const auto text = ask("n1.texts.other < 9", Nodes({lengthy}));
    EXPECT_LT(text.size(), 200U);
    EXPECT_THAT(text, testing::HasSubstr("found \"two\\nxxx"));
    EXPECT_THAT(text, testing::HasSubstr("x\"… in n1.texts.other"));
}

TEST_F(ValuesTest, TextsEqualWhatIsWrittenLikeThem)
{
    Everything state;
    state.texts = {{"five", "5"},    {"padded", "05"},   {"minus", "-5"},
                   {"yes", "true"},  {"who", "n2"},      {"long", "5ms"},
                   {"half", "2.50"}, {"big", "1000000"}, {"none", "none"}};
    const Nodes nodes({state});
    for (const auto* question :
         {"n1.texts.five == 5", "n1.texts.five == 2 + 3", "n1.texts.five == n1.number",
          "n1.texts.five == size(n1.texts) - 4", "n1.texts.padded != 5", "n1.texts.minus == -5",
          "n1.texts.yes == true", "n1.texts.yes == n1.truth", "n1.texts.yes != false",
          "n1.texts.who == n2", "n1.texts.who == n1.node", "n1.texts.long == 5ms",
          "n1.texts.long == n1.duration", "n1.texts.half == 2.50", "n1.texts.half != 2.5",
          "n1.texts.big == 999999 + 1", "n1.none == none", "n1.texts.none == n1.none"}) {
        EXPECT_EQ(ask(question, nodes), "yes") << question;
    }
}

TEST_F(ValuesTest, ListsContainWholeElements)
{
    const Nodes nodes({Everything{}});
    EXPECT_EQ(ask("n1.nodes ~ n10 and n1.nodes ~ n2 and n1.nodes ~ n1.node", nodes), "yes");
    EXPECT_EQ(ask("n1.nodes ~ n1", nodes), "no") << "n10 is another";
    EXPECT_EQ(ask("n1.list ~ 5 and n1.map ~ 5", nodes), "yes");
    EXPECT_EQ(ask("n1.list ~ -5 or n1.list ~ 2 + 1 or n1.map ~ 6", nodes), "no");
    EXPECT_EQ(ask("n1.goods ~ tin and n1.goods ~ RED", nodes), "yes") << "somewhere in its text";
    EXPECT_EQ(ask("n1.shelf ~ x and n1.texts.other ~ ELL", nodes), "yes");
    EXPECT_EQ(ask("n1.shelf ~ q or n1.shelf ~ labels", nodes), "no") << "a detail";
    EXPECT_EQ(ask("n1.noList ~ 5 or n1.noList ~ n", nodes), "no");
    EXPECT_EQ(ask("n1.nodes ~ n1.nodes", nodes),
              "refused: expected a single value to search for in 'n1.nodes', found 'n1.nodes'");
}

TEST_F(ValuesTest, SizesCountCharactersAndElements)
{
    EXPECT_EQ(ask("size(n1.shelf) == 3 and size(n1.shelf.labels) == 1"), "yes");
    EXPECT_EQ(ask("size(n1.texts.other) == 5 and size(n1.shelf.z) == 1"), "yes");
    EXPECT_EQ(ask("size(n1.goods) == 2 and size(n1.nodes) == 2 and size(n1.map) == 1"), "yes");
    EXPECT_EQ(ask("size(n1.noList) == 0 or size(n1.noList) > 0"), "no") << "there is none";
    EXPECT_EQ(ask("size(n1.goods.0) == 2"),
              "refused: 'n1.goods.0' is a record: size() expects a list, a map or a string");
}

TEST_F(ValuesTest, TimesAndNumbersDoNotMix)
{
    EXPECT_EQ(ask("sum(duration) == 5ms and sum(duration) > 4ms and sum(duration) == 5000000"),
              "yes");
    EXPECT_EQ(ask("now + n1.duration == 45ms and max(duration) - min(duration) == 0ms"), "yes");
    EXPECT_EQ(ask("n1.number + 5ms > 3"),
              "refused: expected numbers on both sides of '+', or times on both");
    EXPECT_EQ(ask("n1.texts.decimal < 9ms"),
              "refused: expected a number to compare 'n1.texts.decimal' with, found '9ms'");
}

TEST_F(ValuesTest, ImpossibleComparisonsAreErrors)
{
    const std::vector<std::pair<std::string, std::string>> cases{
        {"n1.list > 3", "'n1.list' is a list: expected a number such as size(n1.list) before '>'"},
        {"n1.texts.decimal < hello",
         "expected a number to compare 'n1.texts.decimal' with, found 'hello'"},
        {"n1.texts.decimal < n1.word",
         "expected a number to compare 'n1.texts.decimal' with, found 'n1.word'"},
        {"max(word) == angry", "'word' is a word: expected a number to take the max of"},
        {"min(list) > 1",
         "'list' is a list: expected a number such as size(list) to take the min of"},
        {"n1.number ~ 5",
         "'n1.number' is a number: '~' searches only in a string, a list or a map"},
        {"n1.texts.decimal",
         "expected a comparison after 'n1.texts.decimal' (it is a string), found the end"},
        {"not n1.list", "expected a comparison after 'n1.list' (it is a list), found the end"},
        {"any(texts.decimal)",
         "expected a comparison after 'texts.decimal' (it is a string), found ')'"},
        {"n1.goods.0.wieght > 1", "expected weight, label or colour of 'goods.0', found 'wieght'"},
        {"n1.number.x == 1", "'number' is a number: it has no 'x'"},
        {"count(goods.first.weight > 1) == 1", "'goods' is a list: it has no 'first'"},
    };
    for (const auto& [question, why] : cases) {
        EXPECT_EQ(ask(question), "refused: " + why) << question;
    }
    EXPECT_EQ(refusal("n1.goods.0.wieght > 1", Scope::Cluster).substr(0, 11), "column 12: ");
    EXPECT_EQ(refusal("count(goods.0.wieght > 1) == 1", Scope::Cluster).substr(0, 11),
              "column 15: ");
}

TEST_F(ValuesTest, AnythingMayStandInParentheses)
{
    EXPECT_EQ(ask("(n1.number + 1) - 2 == 4 and (n1.texts.decimal) == 5 and (n1.number) < 6"),
              "yes");
    EXPECT_EQ(ask("(n1.number)"),
              "refused: expected a comparison after 'n1.number' (it is a number), found the end");
}

TEST_F(ValuesTest, AFieldOfMessagesMayBeOfSeveralTypes)
{
    const auto trace =
        messages({Weighed{7, milliseconds(3), {"tin", "lid"}}, Named{"hello", "9", 12, true},
                  Named{"8", "x", 1, false}, Weighed{2, milliseconds(9), {}}});
    EXPECT_EQ(matches("msg.value > 5", trace), "1 3 ")
        << "a text there is no number, and is not meant";
    EXPECT_EQ(matches("value < 5", trace), "4 ");
    EXPECT_EQ(matches("msg.parts ~ tin", trace), "1 ");
    EXPECT_EQ(matches("size(msg.parts) == 2", trace), "1 ");
    EXPECT_EQ(matches("ready", trace), "2 ");
    EXPECT_EQ(matches("msg.wait > 4ms", trace), "4 ");
    EXPECT_EQ(matches("msg.wait > 4000000", trace), "4 ") << "nanoseconds";
    EXPECT_EQ(matches("msg.name > 5", trace),
              "2 column 1: expected a number for '>', found \"x\" in msg.name of event 3");
    EXPECT_EQ(refusal("msg.ready < 3"),
              "column 13: 'msg.ready' is a condition: expected a number before '<'");
    EXPECT_EQ(refusal("msg.ready == 3"),
              "column 14: expected a condition to compare 'msg.ready' with, found '3'");
    EXPECT_EQ(refusal("msg.value.x == 3"), "column 5: no message has 'value.x'");
    EXPECT_EQ(refusal("msg.ready == none"), "understood");
}

TEST_F(ValuesTest, AFilterGoesOnPastWhatItCannotJudge)
{
    const auto trace = messages({Named{"", "1", 0, true}, Named{"", "two", 0, true},
                                 Named{"", "three", 0, true}, Named{"", "4", 0, true}});
    const std::string problem =
        "column 1: expected a number for '<', found \"two\" in msg.name of event 2";
    EXPECT_EQ(matches("msg.name < 9", trace), "1 4 " + problem) << "the first of them is told";
    EXPECT_EQ(matches("not msg.name < 9", trace),
              "column 5: expected a number for '<', found \"two\" in msg.name of event 2");
    const auto query = Query::parse("msg.name < 9", QueryContext::forRun(about, Scope::Events));
    ASSERT_TRUE(query);
    EventFilter filter(*query, trace);
    filter.skipTo(EventId(3));
    EXPECT_EQ(filter.processedCount(), 3U);
    EXPECT_TRUE(filter.matchNext());
    EXPECT_FALSE(filter.problem()) << "what is passed is not judged";
    const auto mayFail = [&](std::string_view text) {
        return Query::parse(text, QueryContext::forRun(about, Scope::Events)).value().mayFail();
    };
    EXPECT_TRUE(query->mayFail() && mayFail("ready and not (msg.name + 1 == 5)"));
    EXPECT_FALSE(mayFail("msg.name == 5 or msg.wait > 3ms or msg.value < 3 or size(name) > 3"));
}

} // namespace

} // namespace lightcone::analysis::query
