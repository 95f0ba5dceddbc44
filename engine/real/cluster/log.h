#pragma once

#include <functional>
#include <span>
#include <string>
#include <string_view>

namespace lightcone::real::cluster {

enum class LogLevel : unsigned char { Debug, Info, Warning, Error };

struct LogField
{
    std::string_view key;
    std::string value;
};

/// `what` names the event in a few fixed words; `fields` are its details.
using LogSink =
    std::function<void(LogLevel, std::string_view what, std::span<const LogField> fields)>;

/// Passes log entries to a sink, or drops them if there is no sink.
class Log
{
public:
    Log() = default;
    explicit Log(LogSink sink)
        : m_sink(std::move(sink))
    {
    }

    void operator()(LogLevel level, std::string_view what,
                    std::initializer_list<LogField> fields = {}) const
    {
        if (m_sink) {
            m_sink(level, what, std::span<const LogField>(fields.begin(), fields.size()));
        }
    }

private:
    LogSink m_sink;
};

} // namespace lightcone::real::cluster
