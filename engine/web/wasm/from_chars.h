#pragma once

#include <charconv>

// libc++ has from_chars() for floating-point numbers only from version 20 on. Every source file of
// the web engine gets this overload instead.
#if defined(_LIBCPP_VERSION) && _LIBCPP_VERSION < 200000

namespace lightcone::web {
std::from_chars_result readDouble(const char* first, const char* last, double& value);
}

namespace std {
inline from_chars_result from_chars(const char* first, const char* last, double& value)
{
    return lightcone::web::readDouble(first, last, value);
}
} // namespace std

#endif
