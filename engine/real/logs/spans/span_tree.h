#pragma once

#include "engine/analysis/requests/imported_path.h"
#include "engine/real/logs/spans/span.h"

#include <map>

namespace lightcone::real::logs {

/// Finds the critical path of a trace, and the call that made it fail.
class SpanTree
{
public:
    struct Span
    {
        const TracedSpan* traced = nullptr;
        NodeId node{};
        NodeId remote{}; ///< the service without spans that it calls
        Duration start{}; ///< by its own clock
        Duration length{};
        bool isCalled = false; ///< a message has begun it
        EventRef call{};
        EventRef begin{};
        EventRef end{};
        std::vector<std::size_t> children{}; ///< those that it may wait for
    };

    /// It adds a row to `rows` for each name of a failed call.
    SpanTree(std::vector<Span>, std::vector<node::WaitCard>& rows);

    /// Its events are the numbers of marks.
    analysis::requests::ImportedPath pathOf(std::size_t root);

private:
    /// A child on its parent's clock, from the parent's start.
    struct ChildInterval
    {
        std::size_t span = 0;
        Duration from{};
        Duration to{};
        std::optional<std::size_t> nextTry{}; ///< if it has failed, and was repeated
    };
    struct Visit;

    /// Those that overlap it, in the order of their ends.
    [[nodiscard]] std::vector<ChildInterval> childrenOf(const Span&) const;
    [[nodiscard]] NodeId calleeOf(const Span&) const;
    [[nodiscard]] analysis::requests::PathSegment ownSegment(const Visit&,
                                                             const ChildInterval* earlier) const;
    [[nodiscard]] std::vector<analysis::requests::PathSegment> segmentsOf(std::size_t root) const;
    analysis::requests::Wait failureOf(std::size_t root);
    std::uint32_t rowOf(const std::string& name, bool isCall);

    std::vector<Span> m_spans;
    std::vector<node::WaitCard>* m_rows;
    std::map<std::pair<std::string, bool>, std::uint32_t> m_rowNumbers;
};

} // namespace lightcone::real::logs
