#pragma once

#include "views/common/run/run_view.h"

#include <memory>
#include <utility>

namespace lightcone::common::run {

/// Holds a value that a view has derived from the shown trace: event numbers, states, drawings, a
/// worker's results. While a different trace is shown, the value reads as `Value{}`.
///
/// Views are notified of a new trace one after another, and Qt may paint any view in between. So a
/// view must not rely on a signal to discard such values.
template <class Value>
class TraceScoped
{
public:
    explicit TraceScoped(const RunView& run)
        : m_run(run)
    {
    }

    [[nodiscard]] const Value& operator*() const
    {
        static const Value empty{};
        return isCurrent() ? m_value : empty;
    }

    /// Returns the value, after resetting it if it belongs to another trace.
    [[nodiscard]] Value& operator*()
    {
        if (!isCurrent()) {
            m_trace = m_run.trace();
            m_value = Value{};
        }
        return m_value;
    }

    const Value* operator->() const { return &**this; }
    Value* operator->() { return &**this; }

    /// Stores a result that was computed asynchronously from `source`, unless that trace is no
    /// longer shown. Returns true if the result was stored.
    bool setIfCurrent(const trace::TracePtr& source, Value value)
    {
        if (source != m_run.trace()) {
            return false;
        }
        **this = std::move(value);
        return true;
    }

private:
    /// Compares owners instead of addresses, because a new trace can have the address of a deleted
    /// one.
    [[nodiscard]] bool isCurrent() const
    {
        return !m_trace.owner_before(m_run.trace()) && !m_run.trace().owner_before(m_trace);
    }

    const RunView& m_run;
    std::weak_ptr<const trace::Trace> m_trace;
    Value m_value{};
};

/// Wraps the command of a menu entry that refers to events of the shown trace. The wrapped command
/// does nothing if the trace was replaced while the menu was open.
template <class Command>
auto guardedByTrace(const RunView& run, Command command)
{
    return [&run, trace = run.trace(), command = std::move(command)] {
        if (trace == run.trace()) {
            command();
        }
    };
}

} // namespace lightcone::common::run
