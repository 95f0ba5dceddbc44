#include "engine/analysis/checkers/invariants/invariant_coverage.h"

#include "engine/analysis/checkers/checks.h"
#include "engine/describe/text.h"

#include <boost/algorithm/string/finder.hpp>
#include <boost/algorithm/string/iter_find.hpp>

#include <algorithm>
#include <fmt/ranges.h>

namespace lightcone::analysis::checkers {

namespace {

const describe::Value* parameterNamed(const trace::RunInfo& about, std::string_view name)
{
    return about.parameters.exists() ? about.parameters.find(name) : nullptr;
}

/// Returns the value of a sum of parameters, such as "r+w".
double sumOfParameters(const trace::RunInfo& about, const std::string& sum)
{
    std::vector<std::string> names;
    boost::iter_split(names, sum, boost::first_finder("+"));
    double total = 0;
    for (const auto& name : names) {
        const auto* value = parameterNamed(about, name);
        const bool isWhole = value != nullptr
            && (value->kind() == describe::ShapeKind::UInt
                || value->kind() == describe::ShapeKind::Int);
        total += isWhole ? value->asReal() : 0;
    }
    return total;
}

bool meetsTerm(const trace::RunInfo& about, const std::string& term)
{
    const auto sign = term.find_first_of("=>");
    if (sign == std::string::npos || sign == 0) {
        return term.empty();
    }
    if (term[sign] == '>') {
        return sumOfParameters(about, term.substr(0, sign))
            > sumOfParameters(about, term.substr(sign + 1));
    }
    const bool negated = term[sign - 1] == '!';
    const auto* value = parameterNamed(about, term.substr(0, sign - (negated ? 1 : 0)));
    if (value == nullptr) {
        return false;
    }
    const auto choices = "|" + term.substr(sign + 1) + "|";
    const bool isZero =
        value->kind() == describe::ShapeKind::Duration && value->asDuration() == Duration::zero();
    const auto word = isZero ? "0" : describe::brief(*value, about.names());
    return negated == (!choices.contains("|" + word + "|"));
}

/// Returns whether the parameters meet a condition such as "strategy=chain|quorum and lease!=0 and
/// r+w>n".
bool meetsCondition(const trace::RunInfo& about, const std::string& condition)
{
    std::vector<std::string> terms;
    boost::iter_split(terms, condition, boost::first_finder(" and "));
    return std::ranges::all_of(terms, [&](const auto& term) { return meetsTerm(about, term); });
}

} // namespace

void InvariantCoverage::reset(const trace::RunInfo& about)
{
    const auto& card = about.card;
    for (const auto& invariant : card.invariants) {
        auto& rule = m_rules.emplace_back();
        for (const auto& row : card.pictures.evidence) {
            rule.hasRows = rule.hasRows || row.invariant == invariant.name;
            if (row.invariant == invariant.name && !rule.applies
                && meetsCondition(about, row.when)) {
                rule.applies = true;
                rule.events = row.events;
            }
        }
    }
    for (std::size_t i = 0; card.message && i < card.message->fields.size(); ++i) {
        m_delivered.emplace_back(card.message->fields[i].name, 0);
    }
    for (const auto& request : card.requests) {
        m_done.emplace_back(request.name, 0);
    }
}

void InvariantCoverage::readEvents(const trace::Trace& trace, EventId last)
{
    if (&trace != m_trace || last < m_last) {
        *this = {};
        m_trace = &trace;
        reset(trace.about());
    }
    const auto first = EventId(std::exchange(m_last, last).value + 1);
    if (trace.about().card.pictures.evidence.empty()) {
        return;
    }
    forEach(trace, first, last, [&](EventId, const trace::Event& event) {
        if (event.kind == trace::Kind::Deliver && event.tag < m_delivered.size()
            && event.detail == static_cast<std::uint8_t>(trace::Channel::Message)) {
            ++m_delivered[event.tag].second;
        } else if (event.kind == trace::Kind::Reply && event.cause
                   && event.detail == static_cast<std::uint8_t>(node::Answer::Done)
                   && trace[event.cause].tag < m_done.size()) {
            ++m_done[trace[event.cause].tag].second;
        }
    });
}

std::uint64_t InvariantCoverage::countOf(const std::string& name) const
{
    for (const auto* counts : {&m_delivered, &m_done}) {
        for (const auto& [counted, count] : *counts) {
            if (counted == name) {
                return count;
            }
        }
    }
    return 0;
}

std::vector<Check> InvariantCoverage::markUntested(std::vector<Check> checks) const
{
    for (std::size_t i = 0; i < std::min(checks.size(), m_rules.size()); ++i) {
        const auto& rule = m_rules[i];
        auto& check = checks[i];
        if (!rule.hasRows || check.verdict.status() != VerdictStatus::Holds
            || (rule.applies && rule.events.empty())) {
            continue;
        }
        std::uint64_t examined = 0;
        for (const auto& name : rule.events) {
            examined += countOf(name);
        }
        const auto lacking = rule.applies
            ? fmt::format("the run contains none of these events: {}", fmt::join(rule.events, ", "))
            : "the invariant does not apply with these settings";
        check.verdict = Verdict::holds(examined, lacking).forRule(check.card.name);
    }
    return checks;
}

} // namespace lightcone::analysis::checkers
