#include "engine/node/catalog.h"
#include "engine/render/algorithm/step_facts.h"
#include "engine/trace/card_evaluator.h"
#include "engine/trace/marks.h"
#include "tests/resources/words.h"

#include <gmock/gmock.h>

#include <bit>
#include <cstdlib>
#include <fstream>
#include <map>
#include <sstream>

// The algorithm on each card, compared with what the code does. tests/data/algorithms/README.md
// explains the runs.
namespace lightcone::session {
namespace {

using RuleNames = std::set<std::string>;

struct AlgorithmRuns
{
    std::vector<std::string> scenarios;
    std::map<std::string, RuleNames> lists; ///< by the first word of their lines

    explicit AlgorithmRuns(const std::string& protocol)
    {
        const std::string folder = LIGHTCONE_SOURCE_DIR "/tests/data/algorithms/";
        std::istringstream file(language::readText(folder + "faults.txt")
                                + language::readText(folder + protocol + ".txt"));
        std::vector<std::string> acts;
        for (std::string line; std::getline(file, line);) {
            const auto verb = line.substr(0, line.find(' '));
            const auto rest = line.substr(std::min(line.size(), verb.size() + 1));
            if (verb == "act") {
                acts.push_back(rest);
            } else if (verb == "mode" || verb == "ticks" || verb == "partly" || verb == "tells") {
                lists[verb].insert(rest);
            } else if (verb == "lesson") {
                scenarios.push_back(
                    language::readText(scenarioFolder() / protocol / (rest + ".scenario")));
            } else if (verb == "cluster") {
                scenarios.push_back(line + "\n");
            } else if (!scenarios.empty()) {
                scenarios.back() +=
                    split(verb == "storm" ? storm(acts, std::stoul(rest)) : line + "\n");
            }
        }
    }

    static std::string split(const std::string& lines)
    {
        static const std::regex between("; ");
        return std::regex_replace(lines, between, "\n");
    }

    static std::string storm(const std::vector<std::string>& acts, std::size_t count)
    {
        Dice dice(count);
        std::string lines;
        for (std::size_t i = 0; i < count; ++i) {
            lines += fmt::format("run {}ms\n", 1 + dice.below(200));
            lines += acts[dice.below(acts.size())] + "\n";
        }
        return lines;
    }
};

/// Runs a scenario, and looks at each step.
class MarkedRun
{
public:
    MarkedRun(const std::string& text, const std::vector<scenario::parser::Setting>& settings)
        : m_runner(planFor(text, settings))
        , m_trace(std::make_shared<trace::Trace>(m_runner.simulation().about()))
    {
        m_runner.dropInvariants();
        for (const auto& group : about().card.pictures.algorithm) {
            for (const auto& rule : group.rules) {
                if (parameters().holds(group.when) && parameters().holds(rule.when)) {
                    if (!shown.emplace(rule.name, &rule).second) {
                        diagnostics.insert(rule.name + " has two rows in one mode");
                    }
                    core += group.isFolded ? 0 : 1;
                }
            }
        }
    }

    [[nodiscard]] const trace::RunInfo& about() const { return m_trace->about(); }
    [[nodiscard]] trace::CardEvaluator parameters() const { return {about(), &about().parameters}; }
    [[nodiscard]] EventId firstUse(const std::string& rule) const
    {
        return m_trace->marks().rules().nthStepOf(rule, 0);
    }

    [[nodiscard]] bool hasFailedLine() const { return !m_runner.failures().empty(); }

    void runTo(std::uint64_t last)
    {
        while (m_trace->size() < last && advance()) { }
    }

    /// `ticking` are the fields that change with time alone.
    void examine(const RuleNames& ticking)
    {
        for (std::uint64_t seen = 0; advance();) {
            while (seen < m_trace->size()) {
                const EventId id(++seen);
                const auto& event = (*m_trace)[id];
                if (trace::isStep(event)) {
                    examineStep(id, event, ticking);
                } else if (event.kind == trace::Kind::Send && !isClient(event.peer)) {
                    examineMessage(id, event);
                }
            }
        }
    }

    std::map<std::string, const node::RuleCard*, std::less<>> shown;
    std::size_t core = 0;
    RuleNames diagnostics;
    RuleNames reported;
    /// A line for people to read, by the name of a rule and the alternative of its narration.
    std::map<std::pair<std::string, std::size_t>, std::string> sentences;

private:
    static scenario::parser::PlanPtr planFor(const std::string& text,
                                             const std::vector<scenario::parser::Setting>& settings)
    {
        auto parsed = scenario::parser::parseScenario(text);
        const auto plan =
            parsed ? scenario::parser::preparePlan(std::move(*parsed), settings) : parsed.error();
        if (!plan) {
            throw std::runtime_error(plan.error().text() + " in " + text.substr(0, 100));
        }
        return *plan;
    }

    bool advance() { return !m_runner.isOver() && m_runner.advance({m_trace.get(), m_trace}); }

    [[nodiscard]] std::string occasionOf(const trace::Event& event) const
    {
        return event.kind == trace::Kind::Timer ? about().card.timers.at(event.tag)
            : event.payload                     ? std::string(event.payload->name())
                                                : "start";
    }

    void examineStep(EventId id, const trace::Event& event, const RuleNames& ticking)
    {
        const auto& world = m_runner.simulation();
        const auto& now = *std::ranges::find(world.sights(), event.node, &node::Sight::id)->node;
        const auto before = std::exchange(m_states[event.node], now.clone());
        const auto rules = m_trace->marks().rules().appliedAt(id);
        const auto occasion = occasionOf(event);
        for (const auto& rule : rules) {
            const auto row = shown.find(rule.name);
            if (row == shown.end()) {
                diagnostics.insert(fmt::format("{} is marked, but not shown", rule.name));
            } else if (std::has_single_bit(++m_uses[{row->second, occasion, rule.values.size()}])) {
                // Later uses can reach other alternatives, but describing each state is too slow.
                const auto was = before && event.kind != trace::Kind::Restart ? before->describe()
                                                                              : describe::Value();
                const auto is = now.describe();
                fillRule(*row->second, id, rule.values, {was.exists() ? &was : nullptr, &is});
            }
            if (std::ranges::any_of(rule.values,
                                    [](auto each) { return each.isNode && each.number == 0; })) {
                diagnostics.insert(fmt::format("{} names no node", rule.name));
            }
        }
        // The driver, not the protocol, turns clients away from a node whose disk was replaced.
        if (rules.empty() && !(isClient(event.peer) && world.isRejoining(event.node))) {
            const auto deed = before ? deedOf(id, *before, now, ticking) : "starts";
            if (!deed.empty()) {
                diagnostics.insert(fmt::format("a step on {} {} without a rule", occasion, deed));
            }
        }
    }

    [[nodiscard]] std::string deedOf(EventId id, const node::Node& before, const node::Node& after,
                                     const RuleNames& ticking) const
    {
        const auto acts = [](const node::Effect& each) {
            return std::holds_alternative<node::Send>(each)
                || std::holds_alternative<node::Reply>(each)
                || std::holds_alternative<node::Write>(each);
        };
        const auto step = m_runner.simulation().observation();
        if (step && step->event == id && std::ranges::any_of(*step->effects, acts)) {
            return "sends or writes";
        }
        Bytes was;
        Bytes is;
        before.encode(was);
        after.encode(is);
        for (const auto& field : about().card.state->fields) {
            if (was != is && !ticking.contains(field.name)
                && before.field(field.name) != after.field(field.name)) {
                return "changes " + field.name;
            }
        }
        return {};
    }

    void examineMessage(EventId id, const trace::Event& event)
    {
        if (++m_uses[{nullptr, std::string(event.payload->name()), event.detail}] == 1) {
            for (const auto& row : about().card.pictures.meanings) {
                if (row.name == event.payload->name()) {
                    report(render::bindTemplate(row.words, *m_trace, id, {}, {}));
                }
            }
        }
    }

    void report(const render::BoundTemplate& bound)
    {
        (bound.isComplete ? reported : diagnostics).insert(render::proseOf(bound, about(), {}));
    }

    void fillRule(const node::RuleCard& rule, EventId id, std::span<const node::RuleValue> values,
                  render::StepStates states)
    {
        const auto bound = render::bindTemplate(rule.told, *m_trace, id, values, states);
        report(bound);
        std::string box;
        for (const auto& milestone : render::milestonesOf(*m_trace, id, states)) {
            if (milestone.rule.row == &rule && box.empty()) {
                box = render::labelTextOf(milestone.text, about(), {});
            }
        }
        const auto [title, rest] = render::narrationOf(bound, about(), {});
        constexpr std::array ranks{"routine", "notable", "decisive"};
        sentences.try_emplace({rule.name, bound.alternative},
                              fmt::format("{}, {}: {} / {} [{}]", rule.name,
                                          ranks.at(static_cast<std::size_t>(rule.rank)), title,
                                          rest, box));
    }

    ScenarioRunner m_runner;
    std::shared_ptr<trace::Trace> m_trace;
    std::map<NodeId, std::unique_ptr<node::Node>> m_states;
    std::map<std::tuple<const node::RuleCard*, std::string, std::size_t>, std::uint64_t> m_uses;
};

RuleNames matchesIn(const std::string& text, const std::regex& pattern)
{
    return {std::sregex_token_iterator(text.begin(), text.end(), pattern, 1), {}};
}

class Algorithms : public testing::TestWithParam<std::string>
{
protected:
    static const node::Card& card() { return node::findProtocol(GetParam())->card(); }

    static std::map<std::string, node::RuleCard> rules()
    {
        std::map<std::string, node::RuleCard> all;
        for (const auto& group : card().pictures.algorithm) {
            for (const auto& rule : group.rules) {
                // A rule can have one row for each mode.
                const auto [known, isNew] = all.emplace(rule.name, rule);
                EXPECT_TRUE(isNew || !(group.when + rule.when).empty()) << rule.name;
                if (!isNew) {
                    std::ranges::copy(rule.mistakes, std::back_inserter(known->second.mistakes));
                }
            }
        }
        return all;
    }

    /// Repeats a run that has followed the rule, with each mistake that breaks it.
    static void expectSkipped(const node::RuleCard& rule, const std::string& text, EventId use,
                              const RuleNames& partly)
    {
        for (const auto& mistake : rule.mistakes) {
            if (!partly.contains(mistake + " " + rule.name)) {
                MarkedRun run(text, {{"mistake", mistake, {0, 0}, {0, 0}}});
                run.runTo(use.value + 5000);
                EXPECT_FALSE(run.firstUse(rule.name)) << mistake << " marks " << rule.name;
            }
        }
    }
};

INSTANTIATE_TEST_SUITE_P(Shipped, Algorithms, testing::ValuesIn(onlySimulated(taughtProtocols())),
                         [](const auto& each) { return testName(each.param); });

TEST_P(Algorithms, StepsAndRulesCoverEachOther)
{
    constexpr std::size_t rulesOnAPage = 32;
    AlgorithmRuns runs(GetParam());
    auto unreached = rules();
    auto untold = runs.lists["tells"];
    std::map<std::string, bool> isReachedInMode;
    std::map<std::string, decltype(MarkedRun::sentences)> sentencesByMode;
    for (const auto& text : runs.scenarios) {
        const auto title = text.substr(0, text.find('\n'));
        MarkedRun run(text, {});
        run.examine(runs.lists["ticks"]);
        EXPECT_THAT(run.diagnostics, testing::IsEmpty()) << title;
        EXPECT_FALSE(run.hasFailedLine()) << title;
        EXPECT_LE(run.core, rulesOnAPage) << title;
        std::erase_if(untold, [&](const auto& each) { return run.reported.contains(each); });
        std::string mode;
        for (const auto& parameter : runs.lists["mode"]) {
            mode += run.parameters().textAt(parameter).value_or("?");
        }
        sentencesByMode[mode].merge(run.sentences);
        for (const auto& [name, rule] : run.shown) {
            const auto use = run.firstUse(name);
            isReachedInMode[mode + " " + name] |= static_cast<bool>(use);
            if (use && unreached.erase(name) != 0) {
                expectSkipped(*rule, text, use, runs.lists["partly"]);
            }
        }
    }
    for (const auto& [rule, isReached] : isReachedInMode) {
        EXPECT_TRUE(isReached) << "shown, but not reached: " << rule;
    }
    for (const auto& [name, rule] : unreached) {
        ADD_FAILURE() << "no run reaches " << name;
    }
    EXPECT_THAT(untold, testing::IsEmpty());
    if (const auto* folder = std::getenv("LIGHTCONE_SENTENCES")) {
        std::filesystem::create_directories(folder);
        std::ofstream file(std::filesystem::path(folder) / (GetParam() + ".txt"));
        for (const auto& [mode, sentences] : sentencesByMode) {
            file << "\n== " << mode << '\n';
            for (const auto& [key, line] : sentences) {
                file << line << '\n';
            }
        }
    }
}

TEST_P(Algorithms, EachDecisiveRuleIsShownAndHasAShortText)
{
    std::size_t decisive = 0;
    for (const auto& group : card().pictures.algorithm) {
        for (const auto& rule : group.rules) {
            if (rule.rank == node::Rank::Decisive) {
                ++decisive;
                EXPECT_FALSE(group.isFolded) << rule.name;
                EXPECT_TRUE(std::ranges::contains(card().pictures.milestones, rule.name,
                                                  &node::WordsCard::name))
                    << rule.name;
            }
        }
    }
    EXPECT_GT(decisive, 0U);
}

TEST_P(Algorithms, EachMarkInTheCodeNamesARule)
{
    const std::regex mark(R"re(applies\(\s*"(\w+)")re");
    RuleNames marked;
    for (const auto& file : std::filesystem::directory_iterator(
             LIGHTCONE_SOURCE_DIR "/engine/protocols/" + GetParam())) {
        marked.merge(matchesIn(language::readText(file.path()), mark));
    }
    EXPECT_FALSE(marked.empty());
    for (const auto& [name, rule] : rules()) {
        marked.erase(name);
    }
    EXPECT_THAT(marked, testing::IsEmpty());
}

TEST_P(Algorithms, EachMistakeBreaksARule)
{
    RuleNames tied;
    for (const auto& [name, rule] : rules()) {
        tied.insert(rule.mistakes.begin(), rule.mistakes.end());
    }
    for (const auto& mistake : card().mistakes) {
        EXPECT_EQ(tied.erase(mistake.name), 1U) << mistake.name;
    }
    EXPECT_THAT(tied, testing::IsEmpty());
}

TEST_P(Algorithms, EachMessageAndRequestHasAMeaning)
{
    for (const auto& shape : {card().message, card().request}) {
        for (const auto& type : shape->fields) {
            EXPECT_TRUE(std::ranges::any_of(card().pictures.meanings, [&](const auto& row) {
                return row.name == type.name && row.when.empty();
            })) << type.name;
        }
    }
}

TEST_P(Algorithms, AreTranslatedWithTheSamePlaces)
{
    RuleNames texts;
    for (const auto& group : card().pictures.algorithm) {
        texts.insert(group.title);
        for (const auto& rule : group.rules) {
            texts.insert({rule.text, rule.purpose, rule.told});
            // A paper has a year, and a program's name is one word.
            EXPECT_NE(rule.source, "") << rule.name;
            if (std::regex_match(rule.source, std::regex(R"(\D+ \D+)"))) {
                texts.insert(rule.source);
            }
        }
    }
    for (const auto& row : card().pictures.meanings) {
        texts.insert(row.words);
    }
    const auto phrases = chinese(GetParam());
    const std::regex place(R"(\{([^}]*)\})");
    for (const auto& text : texts) {
        expectTranslated(phrases, text, GetParam());
        const auto translation = phrases(text);
        const auto own = render::alternativesOf(text);
        const auto translated = render::alternativesOf(translation);
        ASSERT_EQ(translated.size(), own.size()) << text;
        for (std::size_t i = 0; i < own.size(); ++i) {
            EXPECT_EQ(matchesIn(std::string(translated[i]), place),
                      matchesIn(std::string(own[i]), place))
                << text;
        }
    }
}

TEST(RaftRules, NameTheStateAndTheFieldsThatTheCodeHas)
{
    const auto& card = node::findProtocol("raft")->card();
    std::map<std::string, std::string> purposes;
    std::string all;
    for (const auto& group : card.pictures.algorithm) {
        for (const auto& rule : group.rules) {
            all += purposes[rule.name] = rule.purpose;
        }
    }
    for (const std::string name :
         {"term", "votedFor", "log", "commitIndex", "lastApplied", "nextIndex", "matchIndex"}) {
        EXPECT_EQ(std::ranges::count(card.state->fields, name, &describe::FieldShape::name), 1);
        EXPECT_THAT(purposes["starts"], testing::HasSubstr(name));
    }
    // Later fields serve extensions.
    const std::map<std::string, std::size_t> coreFields{
        {"RequestVote", 3}, {"Vote", 2}, {"AppendEntries", 5}, {"Appended", 3}};
    for (const auto& [name, count] : coreFields) {
        const auto type =
            std::ranges::find(card.message->fields, name, &describe::FieldShape::name);
        auto signature = " " + name;
        for (std::size_t i = 0; i < count; ++i) {
            signature += (i == 0 ? "(" : ", ") + type->shape->fields.at(i).name;
        }
        EXPECT_THAT(all, testing::HasSubstr(signature + ")"));
    }
    EXPECT_THAT(purposes["timesOut"], testing::HasSubstr("random"));
    EXPECT_THAT(purposes["refusesOlderLog"], testing::HasSubstr("same term and a lower index"));
    EXPECT_THAT(purposes["executesCommitted"],
                testing::HasSubstr("min(leaderCommit, prevLogIndex"));
}

TEST_P(Algorithms, CreditNoPaperWithOurOwnDesign)
{
    const RuleNames own{"splitsLarge", "looksFirst", "announcesSettled"};
    for (const auto& [name, rule] : rules()) {
        EXPECT_TRUE(!own.contains(name) || rule.source == "Lightcone's addition") << name;
    }
}

} // namespace
} // namespace lightcone::session
