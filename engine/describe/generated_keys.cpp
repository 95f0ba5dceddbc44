#include "engine/describe/generated_keys.h"

#include <boost/algorithm/string/replace.hpp>

namespace lightcone::describe {

std::string withShortKeys(std::string text)
{
    boost::replace_all(text, generatedKeyPrefix, "~");
    return text;
}

} // namespace lightcone::describe
