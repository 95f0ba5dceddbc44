#pragma once

#include "engine/core/error.h"

#include <string>
#include <utility>

namespace lightcone {

/// Ends a verb of the command line whose arguments or input are wrong. Each program reports it in
/// one place. The engine never throws it: it returns an Error.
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

/// The value of a result; its error is refused. file: if given, the error is about it.
template <class T>
T required(Result<T> result, const std::string& file = {})
{
    if (!result) {
        refuse(file.empty() ? result.error() : withFileName(result.error(), file));
    }
    return *std::move(result);
}

} // namespace lightcone
