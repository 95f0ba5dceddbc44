#pragma once

#include "engine/core/error.h"

#include <string>
#include <utility>

namespace lightcone {

/// The exception that ends a subcommand whose arguments or input are wrong. Each program reports it
/// in one place. The engine never throws it, and returns an Error instead.
struct WrongInput
{
    Error error;
};

[[noreturn]] inline void refuse(Error error)
{
    throw WrongInput{std::move(error)};
}

[[noreturn]] inline void refuse(std::string message, std::string file = {})
{
    refuse(Error{std::move(message), std::move(file)});
}

inline Error withFileName(Error error, std::string file)
{
    error.file = std::move(file);
    return error;
}

/// Returns the result's value, or calls refuse() with its error. If `file` is given, the error
/// names that file.
template <class T>
T required(Result<T> result, const std::string& file = {})
{
    if (!result) {
        refuse(file.empty() ? result.error() : withFileName(result.error(), file));
    }
    return *std::move(result);
}

} // namespace lightcone
