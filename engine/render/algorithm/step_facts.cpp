#include "engine/render/algorithm/step_facts.h"

#include "engine/analysis/requests/mark_index.h"
#include "engine/render/boards/chosen_values.h"
#include "engine/render/drawing/staging.h"
#include "engine/trace/card_evaluator.h"
#include "engine/trace/losses.h"
#include "engine/trace/marks.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <set>

namespace lightcone::render {
namespace {

/// Returns true if the facts say the same, as when a step marks a rule once for each receiver.
bool isSameFact(const StepFact& one, const StepFact& other)
{
    return one.event == other.event && one.rule.row == other.rule.row
        && one.texts.sentence == other.texts.sentence
        && std::ranges::equal(one.rule.values, other.rule.values, {}, &node::RuleValue::number,
                              &node::RuleValue::number);
}

void addDecisiveRules(std::vector<StepFact>& facts, EventId step, std::span<const StepRule> rules,
                      node::Decision min)
{
    for (const auto& rule : rules) {
        if (rule.rank == node::Rank::Decisive && rule.decision >= min) {
            if (StepFact fact{step, rule}; facts.empty() || !isSameFact(facts.back(), fact)) {
                facts.push_back(std::move(fact));
            }
        }
    }
}

void addChosenValues(std::vector<StepFact>& facts, const trace::Trace& trace, EventId first,
                     EventId last)
{
    for (const auto& chosen : chosenBetween(trace, first, last)) {
        facts.push_back(factOfChosenValue(trace.about(), chosen));
    }
    std::ranges::stable_sort(facts, {}, &StepFact::event);
}

void addLostWrites(std::vector<StepFact>& facts, const trace::Trace& trace, EventId first,
                   EventId last)
{
    std::ranges::move(lostWritesBetween(trace, first, last), std::back_inserter(facts));
    std::ranges::stable_sort(facts, {}, &StepFact::event);
}

/// Returns the requests of the lost writes, oldest first, as far as they are shortly before the
/// loss.
TemplateValue requestsOfLoss(const trace::Trace& trace, const trace::WriteLoss& loss)
{
    constexpr std::uint64_t maxSearched = 100'000;
    std::set<RequestId> missing;
    for (const auto id : loss.writes) {
        missing.insert(analysis::requests::traceRequestId(id, trace.about()));
    }
    TemplateValue writes{.count = missing.size()};
    std::vector<EventId> requests;
    for (auto id = loss.at; id && !missing.empty() && loss.at.value - id.value < maxSearched;
         --id.value) {
        const auto& event = trace[id];
        if (event.kind == trace::Kind::Request && event.payload
            && missing.erase(event.request) != 0) {
            requests.push_back(id);
        }
    }
    for (; !requests.empty() && writes.items.size() < TemplateValue::maxItems;
         requests.pop_back()) {
        writes.items.push_back(trace[requests.back()].payload->describe());
    }
    return writes;
}

/// Shortens a list of decisive facts to what a title can name, and puts the losses first. Two facts
/// are both named. Of more, the first use of each rule stands for the rule's other uses.
std::vector<StepFact> namedAmong(std::vector<StepFact> facts)
{
    constexpr std::size_t maxNamed = 3;
    if (facts.size() > 2) {
        std::vector<StepFact> distinct;
        for (auto& fact : facts) {
            const auto same = std::ranges::find_if(distinct, [&](const StepFact& each) {
                return each.rule.row == fact.rule.row
                    && each.texts.sentence.pattern == fact.texts.sentence.pattern;
            });
            if (same != distinct.end()) {
                ++same->similar;
            } else {
                distinct.push_back(std::move(fact));
            }
        }
        facts = std::move(distinct);
    }
    while (facts.size() > maxNamed) {
        const auto lowest =
            std::min_element(facts.rbegin(), facts.rend(), [](const auto& one, const auto& other) {
                return one.rule.decision < other.rule.decision;
            });
        facts.erase(std::prev(lowest.base()));
    }
    std::ranges::stable_partition(
        facts, [](const StepFact& fact) { return fact.rule.decision == node::Decision::Loss; });
    return facts;
}

std::vector<StepFact> mainFactsOfStep(EventId step, const std::vector<StepRule>& rules)
{
    std::vector<StepFact> facts;
    addDecisiveRules(facts, step, rules, node::Decision::Usual);
    if (facts.empty() && !rules.empty()) {
        facts.push_back({step, *mainRuleOf(rules)});
    }
    return namedAmong(std::move(facts));
}

/// Returns the card's milestones for a rule in the run's mode.
std::vector<const node::WordsCard*> milestoneRowsOf(const trace::RunInfo& about,
                                                    const StepRule& rule)
{
    std::vector<const node::WordsCard*> rows;
    for (const auto& row : about.card.pictures.milestones) {
        if (row.name == rule.row->name
            && trace::CardEvaluator(about, &about.parameters).holds(row.when)) {
            rows.push_back(&row);
        }
    }
    return rows;
}

std::optional<Milestone> milestoneOfRule(const trace::Trace& trace, EventId step,
                                         const StepRule& rule, StepStates states)
{
    for (const auto* row : milestoneRowsOf(trace.about(), rule)) {
        auto text = bindTemplate(row->words, trace, step, rule.values, states);
        if (text.isComplete && !text.pattern.empty()) {
            return Milestone{std::move(text), row->voice, rule};
        }
    }
    return std::nullopt;
}

void addFieldsOfMilestones(StateFieldNames& fields, const trace::RunInfo& about,
                           const StepRule& rule)
{
    for (const auto* row : milestoneRowsOf(about, rule)) {
        fields.merge(fieldsReadBy(row->words, about));
    }
}

FactTexts textsOfRule(const trace::Trace& trace, const StepFact& fact, StepStates states)
{
    const auto& row = *fact.rule.row;
    auto milestone = milestoneOfRule(trace, fact.event, fact.rule, states);
    return {bindTemplate(row.told.empty() ? row.text : row.told, trace, fact.event,
                         fact.rule.values, states),
            milestone ? std::move(milestone->text) : BoundTemplate()};
}

} // namespace

StepFact factOfChosenValue(const trace::RunInfo& about, const ChosenFact& chosen)
{
    const auto* pattern = hasSlots(about)
        ? "{value} is chosen for slot {slot} in ballot {ballot}, because {acceptors} accepted it."
        : "{value} is chosen in ballot {ballot}, because {acceptors} accepted it.";
    const TemplateValue value{{chosen.entry}};
    const BoundTemplate sentence{pattern,
                                 {{"value", value},
                                  {"slot", TemplateValue::ofNumber(chosen.slot)},
                                  {"acceptors", TemplateValue::ofNodes(chosen.acceptors)},
                                  {"ballot", TemplateValue::ofNumber(chosen.ballot)}}};
    const BoundTemplate label{"{value} is chosen", {{"value", value}}};
    return {chosen.event, {.rank = node::Rank::Decisive, .isCore = true}, {sentence, label}};
}

std::vector<StepFact> lostWritesBetween(const trace::Trace& trace, EventId first, EventId last)
{
    std::vector<StepFact> facts;
    for (const auto& loss : trace.losses().upTo(std::min(last, EventId(trace.size())))) {
        if (!loss.at || loss.at < first) {
            continue;
        }
        const auto writes = requestsOfLoss(trace, loss);
        const std::size_t alternative = writes.items.empty() ? 2 : writes.count > 1 ? 1 : 0;
        const BoundTemplate sentence{"The acknowledged write {writes} is lost. | "
                                     "The acknowledged writes {writes} are lost. | "
                                     "Acknowledged writes are lost.",
                                     {{"writes", writes}},
                                     alternative};
        facts.push_back(
            {loss.at,
             {.rank = node::Rank::Decisive, .decision = node::Decision::Loss, .isCore = true},
             {sentence, {"write lost"}}});
    }
    return facts;
}

std::vector<StepFact> mainFactsBetween(const trace::Trace& trace, EventId first, EventId last,
                                       const Vocabulary& vocabulary)
{
    std::vector<StepFact> decisive;
    std::optional<StepFact> highest;
    bool hasSync = false;
    trace::forEach(trace, first, last, [&](EventId id, const trace::Event& event) {
        hasSync = hasSync || event.kind == trace::Kind::Sync;
        const auto rules = trace::isStep(event) ? rulesOfStep(trace, id) : std::vector<StepRule>();
        addDecisiveRules(decisive, id, rules, node::Decision::Usual);
        const auto* main = mainRuleOf(rules);
        // Among equals the earliest step wins, because the user has chosen that step.
        if (main != nullptr && (!highest || main->outranks(highest->rule))) {
            highest = StepFact{id, *main};
        } else if (main != nullptr && main->row == highest->rule.row
                   && main->rank != node::Rank::Routine) {
            ++highest->similar;
        }
    });
    // A lesson that hides the board's conclusions leaves them to the student.
    if (stagingOf(vocabulary).shows("conclusions")) {
        addLostWrites(decisive, trace, first, last);
        if (hasSync) {
            addChosenValues(decisive, trace, first, last);
        }
    }
    return decisive.empty() && highest ? std::vector{*highest} : namedAmong(std::move(decisive));
}

std::vector<StepFact> decisiveRulesBetween(const trace::Trace& trace, EventId first, EventId last,
                                           node::Decision min)
{
    const auto& marks = trace.marks().rules();
    std::vector<EventId> steps;
    for (const auto& [group, rule] : algorithmRowsOf(trace.about())) {
        if (rule != nullptr && rule->rank == node::Rank::Decisive && rule->decision >= min) {
            const auto end = marks.count(rule->name, last);
            for (auto i = first ? marks.count(rule->name, EventId(first.value - 1)) : 0; i < end;
                 ++i) {
                steps.push_back(marks.nthStepOf(rule->name, i));
            }
        }
    }
    std::ranges::sort(steps);
    steps.erase(std::ranges::unique(steps).begin(), steps.end());
    std::vector<StepFact> facts;
    for (const auto step : steps) {
        // A damaged file can have marks for any event.
        if (step && step.value <= trace.size() && trace::isStep(trace[step])) {
            addDecisiveRules(facts, step, rulesOfStep(trace, step), min);
        }
    }
    return facts;
}

std::vector<StepFact> decisiveFactsBetween(const trace::Trace& trace, EventId first, EventId last)
{
    auto facts = decisiveRulesBetween(trace, first, last, node::Decision::Usual);
    addLostWrites(facts, trace, first, last);
    addChosenValues(facts, trace, first, last);
    return facts;
}

std::vector<Milestone> milestonesOf(const trace::Trace& trace, EventId step, StepStates states)
{
    std::vector<Milestone> milestones;
    if (trace.about().card.pictures.milestones.empty()) {
        return milestones;
    }
    auto rules = rulesOfStep(trace, step);
    for (bool isMain = true; milestones.empty() && !rules.empty(); isMain = false) {
        for (const auto& fact : mainFactsOfStep(step, rules)) {
            if (auto milestone = milestoneOfRule(trace, step, fact.rule, states)) {
                milestone->isMain = isMain;
                milestones.push_back(std::move(*milestone));
            }
            std::erase_if(rules, [&](const StepRule& each) { return each.row == fact.rule.row; });
        }
    }
    return milestones;
}

StateFieldNames fieldsOfMilestones(const trace::Trace& trace, EventId step)
{
    StateFieldNames fields;
    for (const auto& rule : rulesOfStep(trace, step)) {
        addFieldsOfMilestones(fields, trace.about(), rule);
    }
    return fields;
}

std::vector<FactTexts> textsOfFacts(const trace::Trace& trace, const trace::StateSource* states,
                                    std::span<const StepFact> facts)
{
    std::vector<FactTexts> texts;
    std::map<EventId, StateFieldNames> fields;
    std::multimap<EventId, std::size_t> waiting;
    for (const auto& fact : facts) {
        if (fact.rule.row == nullptr) {
            texts.push_back(fact.texts);
            continue;
        }
        texts.push_back(textsOfRule(trace, fact, {}));
        auto needed = texts.back().sentence.lacksStates
            ? fieldsReadBy(fact.rule.row->told, trace.about())
            : StateFieldNames();
        addFieldsOfMilestones(needed, trace.about(), fact.rule);
        if (states != nullptr && !needed.empty()) {
            fields[fact.event].merge(needed);
            waiting.emplace(fact.event, texts.size() - 1);
        }
    }
    if (waiting.empty()) {
        return texts;
    }
    std::vector<StepFields> steps;
    steps.reserve(fields.size());
    for (auto& [step, names] : fields) {
        steps.push_back({step, std::move(names)});
    }
    visitStepStates(trace, *states, steps, [&](std::size_t index, StepStates around) {
        for (auto [each, end] = waiting.equal_range(steps[index].step); each != end; ++each) {
            texts[each->second] = textsOfRule(trace, facts[each->second], around);
        }
    });
    return texts;
}

Narration narrationOfFacts(const trace::Trace& trace, const trace::StateSource* states,
                           std::span<const StepFact> facts, const Vocabulary& vocabulary)
{
    const auto texts = textsOfFacts(trace, states, facts);
    Narration whole;
    std::string previous;
    for (std::size_t i = 0; i < facts.size(); ++i) {
        auto [title, rest] = narrationOf(texts[i].sentence, trace.about(), vocabulary);
        title = titleWithSimilar(title, facts[i].similar, vocabulary);
        if (i == 0) {
            whole = {title, std::move(rest)};
        } else if (title != previous) {
            whole.title = joinedSentences(sentenceOfTitle(whole.title, vocabulary), title);
        }
        previous = std::move(title);
    }
    return whole;
}

} // namespace lightcone::render
