#include "engine/web/module.h"

extern "C" const void* lightconeModule()
{
    namespace web = lightcone::web;
    static constexpr web::Module module{web::page,   web::slides,        web::still,
                                        web::report, web::siteAddressOf, web::linkTo};
    return &module;
}
