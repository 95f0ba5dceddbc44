#include "engine/render/drawing/legend.h"
#include "tests/engine/lessons/staged_stops.h"
#include "tests/support/sample.h"

#include <cctype>
#include <fstream>
#include <map>
#include <set>

/// The first three lessons of each path are for beginners: short steps, and no unexplained terms.
namespace lightcone::render {
namespace {

constexpr std::size_t firstLessons = 3;
constexpr std::uint64_t maxFramesBetweenTexts = 40;

/// The beginning of an English word, and the word in Chinese pictures.
using Terms = std::map<std::string, std::string>;

/// What the papers call things. The names of roles and epochs are added from the protocol's card.
const Terms paperTerms{
    {"abort", "中止"},      {"append", "追加"},    {"ballot", "提案编号"}, {"commit", "提交"},
    {"compensat", "补偿"},  {"elect", "选举"},     {"epoch", "纪元"},      {"fenc", "隔离"},
    {"hash", "哈希"},       {"heartbeat", "心跳"}, {"hint", "提示"},       {"in doubt", "存疑"},
    {"lease", "租约"},      {"log", "日志"},       {"no-op", "空操作"},    {"pivot", "枢轴"},
    {"pre-vote", "预投票"}, {"prepar", "准备"},    {"promis", "承诺"},     {"quorum", "法定人数"},
    {"seal", "封存"},       {"shard", "分片"},     {"sibling", "并存"},    {"slot", "槽"},
    {"snapshot", "快照"},   {"view", "视图"},      {"vot", "票"},          {"voter", "投票者"},
    {"weight", "权重"}};

/// Roles whose names everybody knows.
const std::set<std::string> plainRoles{"client", "down", "node", "server", "service", "up"};

Terms termsOf(const trace::RunInfo& about, const Vocabulary& vocabulary)
{
    auto terms = paperTerms;
    const auto add = [&](const std::string& name) {
        if (!name.empty() && !plainRoles.contains(name)) {
            terms.emplace(hyphenatedName(name), vocabulary.displayName(name));
        }
    };
    for (const auto& member : about.members) {
        add(member.role);
    }
    for (const auto& field : about.card.state->fields) {
        if (field.facet == describe::Facet::Epoch) {
            add(field.name);
        } else if (field.facet == describe::Facet::Role) {
            std::ranges::for_each(field.shape->enumerators, add, &describe::EnumeratorShape::name);
        }
    }
    return terms;
}

/// Whether a word of the text begins with the term. Chinese has no blanks between words.
bool usesTerm(std::string text, const std::string& term)
{
    const auto isLetter = [](unsigned char c) { return std::isalpha(c) != 0; };
    std::ranges::transform(text, text.begin(),
                           [](unsigned char c) { return static_cast<char>(std::tolower(c)); });
    for (auto at = text.find(term); at != std::string::npos; at = text.find(term, at + 1)) {
        if (at == 0 || !isLetter(term.front()) || !isLetter(text[at - 1])) {
            return true;
        }
    }
    return false;
}

/// Goes through lessons as a reader does, and notes each term that is drawn before it was read.
class TermReader
{
public:
    explicit TermReader(bool inChinese)
        : m_inChinese(inChinese)
    {
    }

    std::map<std::string, std::string> early; ///< by term: where it is drawn first

    void read(const std::string& name)
    {
        StagedLesson lesson(name, m_inChinese);
        const auto written = session::scenarioNamed(name);
        m_terms = termsOf(lesson.recording.trace->about(), lesson.words);
        m_read += lesson.narration(written.title) + "\n";
        EventId last{};
        for (const auto& text : lesson.texts) {
            m_where = name + ", before \"" + text.text.substr(0, 48) + "\"";
            if (last) {
                lookBetween(lesson, last, text.at);
            }
            m_read += text.text + "\n";
            for (const auto& choice : text.choices) {
                m_read += choice + "\n";
            }
            m_where = name + ", at \"" + text.text.substr(0, 48) + "\"";
            look(lesson, text.at, &text);
            last = text.at;
        }
        for (const auto& learned : written.learned) {
            m_read += lesson.narration(learned) + "\n";
        }
        m_where = name + ", at its end";
        lesson.director.setFinished(true);
        look(lesson, EventId(lesson.recording.trace->size()), nullptr);
    }

private:
    /// The first frame of each kind of event and message, and some more.
    void lookBetween(StagedLesson& lesson, EventId from, EventId to)
    {
        const auto stride = 1 + (to.value - from.value) / maxFramesBetweenTexts;
        std::set<std::pair<trace::Kind, std::string>> seen;
        for (auto id = from.value + 1; id < to.value; ++id) {
            const auto& event = (*lesson.recording.trace)[EventId(id)];
            // The pictures arrive at the instant of a text together with that text.
            if (event.at < (*lesson.recording.trace)[to].at
                && (seen.emplace(event.kind, event.payload ? event.payload->name() : "").second
                    || id % stride == 0)) {
                look(lesson, EventId(id), nullptr);
            }
        }
    }

    void look(StagedLesson& lesson, EventId event, const lessons::ScheduledText* text)
    {
        std::set<std::string> drawn;
        for (const auto& drawing : lesson.picturesAt(event, laptop, text)) {
            std::ranges::copy(allTexts(drawing), std::inserter(drawn, drawn.end()));
        }
        const auto words = lesson.wordsAt(event);
        // The window translates the legend's sentences.
        if (text != nullptr && !m_inChinese && stagingOf(words).nodesPicture) {
            for (const auto& entry :
                 legendEntries(lesson.recording.trace->about(), {.terms = words})) {
                drawn.insert(entry.text + " (legend)");
            }
        }
        for (const auto& each : drawn) {
            if (m_seen.insert(each).second) {
                check(each);
            }
        }
    }

    void check(const std::string& drawn)
    {
        for (const auto& [english, chinese] : m_terms) {
            for (const auto& term : {english, m_inChinese ? chinese : english}) {
                if (usesTerm(drawn, term) && !usesTerm(m_read, term)) {
                    early.emplace(term, m_where + ": " + drawn);
                }
            }
        }
    }

    bool m_inChinese;
    Terms m_terms;
    std::string m_read;
    std::string m_where;
    std::set<std::string> m_seen;
};

std::map<std::string, std::vector<std::string>> firstLessonsOfPaths()
{
    std::map<std::string, std::vector<std::string>> paths;
    std::ifstream file(session::scenarioFolder() / "courses.txt");
    for (const auto& lesson : session::courseLessons(file)) {
        if (auto& names = paths[lesson.pathId]; names.size() < firstLessons) {
            names.push_back((lesson.folder.empty() ? lesson.pathId : lesson.folder) + "/"
                            + lesson.name);
        }
    }
    return paths;
}

std::vector<std::string> allPathNames()
{
    std::vector<std::string> names;
    for (const auto& [name, lessons] : firstLessonsOfPaths()) {
        names.push_back(name);
    }
    return names;
}

class FirstLessons : public testing::TestWithParam<std::string>
{
};

TEST_P(FirstLessons, DrawNoTermBeforeATextHasUsedIt)
{
    const auto lessons = firstLessonsOfPaths().at(GetParam());
    for (const bool inChinese : {false, true}) {
        TermReader reader(inChinese);
        for (const auto& name : lessons) {
            reader.read(name);
        }
        for (const auto& [term, where] : reader.early) {
            ADD_FAILURE() << "'" << term << "' in " << where;
        }
    }
}

TEST_P(FirstLessons, HaveShortSteps)
{
    const auto lessons = firstLessonsOfPaths().at(GetParam());
    std::ptrdiff_t steps = 0;
    std::ptrdiff_t allWords = 0;
    for (const auto& name : lessons) {
        const StagedLesson lesson(name, false);
        for (const auto& step : lesson.texts) {
            const auto words = std::ranges::count(step.text, ' ') + 1;
            EXPECT_LE(words, 22) << name << ": " << step.text;
            allWords += words;
            ++steps;
        }
    }
    EXPECT_GT(steps, 0);
    EXPECT_LE(allWords, 14 * steps) << "more than 14 words a step on average";
}

TEST_P(FirstLessons, OfAProtocolShowOnePictureAtEachStop)
{
    const auto lessons = firstLessonsOfPaths().at(GetParam());
    for (const auto& name : session::onlySimulated(lessons)) {
        StagedLesson lesson(name, false);
        if (lesson.recording.trace->about().card.id != GetParam()) {
            continue; // a path across the protocols
        }
        for (const auto& text : lesson.texts) {
            EXPECT_TRUE(stagingOf(lesson.wordsAt(text.at)).hasSinglePicture())
                << name << ": " << text.text;
        }
    }
}

INSTANTIATE_TEST_SUITE_P(Shipped, FirstLessons, testing::ValuesIn(test::sampleOf(allPathNames())),
                         [](const auto& each) { return each.param; });

TEST(TermsOfLessons, AreFoundInALessonWithoutStageLines)
{
    for (const auto& [inChinese, term] : {std::pair(false, "follower"), {true, "跟随者"}}) {
        TermReader reader(inChinese);
        reader.read("raft/figure_8");
        EXPECT_THAT(reader.early, testing::Contains(testing::Key(term)));
    }
}

} // namespace
} // namespace lightcone::render
