int  old ( void ) ;
