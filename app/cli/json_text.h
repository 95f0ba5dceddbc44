#pragma once

#include <boost/json/value.hpp>

#include <cstddef>
#include <ostream>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::cli {

/// Formats JSON so that it is easy to read and to compare: two spaces per level, one member per
/// line, small arrays and objects on one line.
std::string prettyJson(const boost::json::value&);

/// Streams JSON in the format of prettyJson(), for output that is too large to hold as one value.
/// An array or object opened with begin() always gets its own lines.
class JsonStream
{
public:
    explicit JsonStream(std::ostream& out)
        : m_out(out)
    {
    }

    void begin(char bracket); ///< '[' or '{'
    void end();
    void name(std::string_view member); ///< call it before each value of an object
    void value(const boost::json::value&);

private:
    struct Level
    {
        char close;
        bool isEmpty = true;
    };

    void writeSeparator();

    std::ostream& m_out;
    std::vector<Level> m_levels;
    bool m_named = false;
};

} // namespace lightcone::cli
